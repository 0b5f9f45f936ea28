import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from '@jest/globals';
import { MailTurns, type MailPriority } from './mail-turns.js';

/** Mails that the server accepts only when the test says so. */
function slowServer(connections: number) {
  const turns = new MailTurns(connections);
  const started: string[] = [];
  const open: (() => void)[] = [];
  const send = (priority: MailPriority, until = new AbortController().signal): Promise<void> =>
    turns.take(priority, until, () => {
      started.push(priority);
      return new Promise((resolve) => void open.push(resolve));
    });
  const acceptOne = async (): Promise<void> => {
    await nextTurn();
    open.shift()?.();
    await nextTurn();
  };
  return { started, send, acceptOne };
}

it('sends the most urgent mail first, and a login code even while all connections are in use', async () => {
  const { started, send, acceptOne } = slowServer(1);
  for (const priority of ['usual', 'bulk', 'usual', 'frequent-login', 'login', 'login'] as const) void send(priority);
  await nextTurn();
  expect(started).toEqual(['usual', 'login']);
  for (let count = 0; count < 5; count++) await acceptOne();
  expect(started).toEqual(['usual', 'login', 'login', 'frequent-login', 'usual', 'bulk']);
});

it('keeps half of the connections free of bulk mails', async () => {
  const { started, send } = slowServer(4);
  for (const priority of ['bulk', 'bulk', 'bulk', 'bulk', 'usual', 'usual'] as const) void send(priority);
  await nextTurn();
  expect(started).toEqual(['bulk', 'bulk', 'usual', 'usual']);
});

it('gives no connection to a mail that was given up while it waited', async () => {
  const { started, send, acceptOne } = slowServer(1);
  const until = new AbortController();
  void send('usual');
  const givenUp = send('usual', until.signal);
  void send('bulk');
  until.abort(new Error('too late'));
  await expect(givenUp).rejects.toThrow('too late');
  await acceptOne();
  expect(started).toEqual(['usual', 'bulk']);
});

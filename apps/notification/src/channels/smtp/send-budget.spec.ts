import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from '@jest/globals';
import { SendBudget, type MailClass } from './send-budget.js';

/** Grants the slots one by one, in the order of their reservations. */
function limitedServer() {
  const rates = { reserve: () => nextTurn(0), slowDown: async () => undefined, perSecond: async () => 14 };
  const budget = new SendBudget(rates, { id: 'server', perSecondMax: 14 });
  const sent: MailClass[] = [];
  const send = (mailClass: MailClass, until = new AbortController().signal): Promise<unknown> =>
    budget.take(mailClass, until).then(() => sent.push(mailClass));
  return { budget, sent, send };
}

it('gives orders every second slot, however many logins came first', async () => {
  const { budget, sent, send } = limitedServer();
  const sending = [...Array.from({ length: 50 }, () => send('login')), send('order'), send('order')];
  expect(budget.hasWaiting('login')).toBe(true);
  await Promise.all(sending);
  expect(sent.slice(0, 6)).toEqual(['login', 'order', 'login', 'order', 'login', 'login']);
  expect(budget.hasWaiting('login')).toBe(false);
});

it('skips an email that was aborted, and continues with the next', async () => {
  const { send } = limitedServer();
  const results = await Promise.allSettled([send('team'), send('team', AbortSignal.abort()), send('team')]);
  expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
});

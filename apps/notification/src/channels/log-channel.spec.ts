import { createLogger, hashForLog, setLogLevel } from '@floodgate/platform';
import { expect, it, jest } from '@jest/globals';
import { symbols } from 'pino';
import type { BuyerMessage } from './channel.js';
import { LogChannel } from './log-channel.js';

const messages = (count: number, kind: BuyerMessage['kind']): BuyerMessage[] =>
  Array.from({ length: count }, (_, nth) => ({
    rid: `${kind}-${nth}`,
    kind,
    accountId: 'ann@shop.example',
    language: 'en',
    mail: null,
    body: 'Pay soon.',
    letter: null,
  }));

it('logs the texts of a few messages, and the number of many, but never an account', async () => {
  const { [symbols.streamSym as never]: stream } = createLogger('any') as unknown as {
    [key: symbol]: { write: (line: string) => void };
  };
  const write = jest.spyOn(stream!, 'write').mockImplementation(() => undefined);
  try {
    const channel = new LogChannel();
    await channel.deliverAll(messages(1, 'paid'));
    await channel.deliverAll([...messages(30, 'created'), ...messages(1, 'closed')]);
    const lines = write.mock.calls.map(([line]) => line);
    expect(lines.join('')).not.toContain('ann@shop');
    const notified = [{ rid: 'paid-0', kind: 'paid', account: hashForLog('ann@shop.example'), body: 'Pay soon.' }];
    expect(lines.map((line) => JSON.parse(line) as object)).toMatchObject([
      { msg: 'a buyer was told', told: notified },
      { msg: '31 buyers were told', kinds: { created: 30, closed: 1 } },
    ]);
    expect(lines[1]!.length).toBeLessThan(300);
    setLogLevel('debug');
    await channel.deliverAll(messages(30, 'created'));
    expect(JSON.parse(write.mock.lastCall![0])).toHaveProperty('told.29.rid', 'created-29');
  } finally {
    setLogLevel('info');
    write.mockRestore();
  }
});

import { accept, type RequestOf, type WaitingLine } from '@floodgate/contracts';
import { afterEach, expect, it, jest } from '@jest/globals';
import { WaitingLines } from '../../sale-cache/waiting-lines.js';
import { aSale } from '../../testing/gateway-fixture.js';
import { WaitingLineClient } from './waiting-line.client.js';

afterEach(() => void jest.useRealTimers());

it.each([
  ['long before the draw', 60_000, [1, 19, 40]],
  ['just before the draw', 500, [1, 19, 20, 20]],
])('a crowd that arrives %s joins in batches, and its first buyer does not wait', async (_when, drawAtMs, expected) => {
  jest.useFakeTimers();
  const sizes: number[] = [];
  const request = async (_name: string, { accounts }: RequestOf<'join-line'>) => {
    sizes.push(accounts.length);
    return accept({ numbers: accounts.map(() => 0) });
  };
  const lines = new WaitingLines();
  lines.apply([{ saleId: aSale().saleId, atMs: 0, drawAtMs } as WaitingLine]);
  const client = new WaitingLineClient({ request } as never, lines, { values: {} } as never, {} as never);
  for (let buyer = 0; buyer < 60; buyer++) {
    void client.join(aSale(), `buyer-${buyer}`);
    await jest.advanceTimersByTimeAsync(2);
  }
  await jest.advanceTimersByTimeAsync(250);
  expect(sizes).toEqual(expected);
});

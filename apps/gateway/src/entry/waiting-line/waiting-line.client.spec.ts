import { accept, type RequestOf } from '@floodgate/contracts';
import { afterEach, expect, it, jest } from '@jest/globals';
import { aSale } from '../../testing/gateway-fixture.js';
import { WaitingLineClient } from './waiting-line.client.js';

afterEach(() => void jest.useRealTimers());

it('a crowd that arrives before the opening joins in batches, and its first buyer does not wait', async () => {
  jest.useFakeTimers();
  const sizes: number[] = [];
  const request = async (_name: string, { accounts }: RequestOf<'join-line'>) => {
    sizes.push(accounts.length);
    return accept({ numbers: accounts.map(() => 0) });
  };
  const lines = { areCalling: false, of: () => undefined, drawnNumberOf: () => null, drawAtMs: () => 0 };
  const client = new WaitingLineClient({ request } as never, lines as never, { values: {} } as never, {} as never);
  for (let buyer = 0; buyer < 60; buyer++) {
    void client.join(aSale(), `buyer-${buyer}`);
    await jest.advanceTimersByTimeAsync(2);
  }
  expect(sizes).toEqual([1, 19, 20, 20]);
});

import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { ProviderBusyError } from '../payment-provider.js';
import { OpeningQueue } from './opening-queue.js';
import type { SessionRecord } from './stripe-sessions.js';

let queue: OpeningQueue;
beforeEach(() => {
  jest.useFakeTimers();
  const stored = new Map<string, SessionRecord>();
  queue = new OpeningQueue(
    { opensPerSecond: 1 },
    {
      findAll: async () => new Map(stored),
      begin: async (sessions) => {
        for (const one of sessions)
          stored.set(one.paymentId, { ...one, sessionId: null, asks: 0, askedAtMs: 0, failures: 0 });
      },
    },
  );
});
afterEach(() => void jest.useRealTimers());

/** How long each of these buyers is told to wait. Their orders expire in two seconds. */
function waitsOf(...buyers: string[]): Promise<number[]> {
  const terms = { amount: { amount: 250, currency: 'GBP' }, returnUrl: null, expiresAtMs: Date.now() + 2_000 };
  const entered = buyers.map((id) => queue.enter({ ...terms, paymentId: id, orderId: id }));
  return Promise.all(
    entered.map((one) =>
      one.then(
        () => 0,
        (error: ProviderBusyError) => error.retryAfterMs,
      ),
    ),
  );
}

it('gives everyone a turn in order of arrival, even beyond their deadline, and keeps it', async () => {
  expect(await waitsOf('a', 'b', 'c', 'd')).toEqual([0, 1_000, 2_000, 3_000]);
  expect(queue.backlog).toEqual({ buyers: 4, waitMs: 4_000 });
  jest.advanceTimersByTime(1_000);
  expect(await waitsOf('b', 'e', 'd')).toEqual([0, 3_000, 2_000]);
});

it('gives an unused turn to only one newcomer, and still admits its owner later', async () => {
  await waitsOf('a', 'b', 'c', 'd');
  jest.advanceTimersByTime(2_000);
  expect(await waitsOf('e', 'f', 'g', 'b')).toEqual([0, 3_000, 4_000, 0]);
});

it('spreads out the retries of throttled buyers', () => {
  const throttled = new ProviderBusyError('429', 1_000);
  expect([1, 2, 3].map(() => queue.postpone(throttled).retryAfterMs)).toEqual([1_000, 2_000, 3_000]);
});

import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { CallBudget, type CallPurpose } from './call-budget.js';
import { ProviderBusyError } from './payment-provider.js';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

/** Asks for many calls at once, and records when each was made, in milliseconds. */
function calls(budget: CallBudget, purpose: CallPurpose, count: number, endpoint: string = purpose) {
  const madeMs: number[] = [];
  const errors: unknown[] = [];
  const startMs = performance.now();
  for (let n = 0; n < count; n++)
    budget.take(purpose, endpoint).then(
      () => madeMs.push(performance.now() - startMs),
      (error: unknown) => errors.push(error),
    );
  return { madeMs, errors };
}

/** The most calls within any second. */
const busiest = (madeMs: readonly number[]): number =>
  Math.max(...madeMs.map((from) => madeMs.filter((atMs) => atMs >= from && atMs < from + 1_000).length));

describe('a budget of calls', () => {
  it.each([
    [25, 25, 25],
    [100, 25, 25],
    [10, 25, 10],
    [1, 1, 1],
  ])(
    'of %d calls per second, and %d to one endpoint, makes at most %d per second to one endpoint',
    async (perSecond, perEndpoint, most) => {
      const { madeMs } = calls(new CallBudget({ perSecond, perEndpoint }), 'close', 200);
      await jest.advanceTimersByTimeAsync(10_000);
      expect(busiest(madeMs)).toBeLessThanOrEqual(most);
      expect(madeMs.length).toBeGreaterThanOrEqual(Math.floor(most * 0.9 * 3));
    },
  );

  it('makes calls that close payments first, then calls that open payments, then the rest', async () => {
    const budget = new CallBudget({ perSecond: 10, perEndpoint: 10 });
    const [later, open, close] = (['later', 'open', 'close'] as const).map((purpose) => calls(budget, purpose, 20));
    await jest.advanceTimersByTimeAsync(1_000);
    expect(close!.madeMs.length).toBeGreaterThan(6);
    expect(open!.madeMs.length + later!.madeMs.length).toBeLessThanOrEqual(2);
  });

  it('keeps a part for closing, however many buyers start to pay', async () => {
    const budget = new CallBudget({ perSecond: 50, perEndpoint: 50 });
    const open = calls(budget, 'open', 500);
    await jest.advanceTimersByTimeAsync(1_000);
    expect(open.madeMs.length).toBeLessThanOrEqual(40);
    const close = calls(budget, 'close', 1);
    await jest.advanceTimersByTimeAsync(0);
    expect(close.madeMs).toHaveLength(1);
  });

  it('gives up a call that waits too long, and says when to try again', async () => {
    const { errors } = calls(new CallBudget({ perSecond: 1, perEndpoint: 1 }), 'open', 50);
    await jest.advanceTimersByTimeAsync(2_000);
    expect(errors.length).toBeGreaterThan(40);
    expect(errors[0]).toBeInstanceOf(ProviderBusyError);
    expect(errors[0]).toMatchObject({ retryAfterMs: expect.any(Number) });
  });

  it('pauses after the provider has refused a call', async () => {
    const budget = new CallBudget({ perSecond: 100, perEndpoint: 100 });
    budget.refused('open');
    const { madeMs } = calls(budget, 'close', 1);
    await jest.advanceTimersByTimeAsync(2_000);
    expect(madeMs[0]).toBeGreaterThanOrEqual(1_000);
  });

  it('is divided among the instances', async () => {
    const budget = new CallBudget({ perSecond: 100, perEndpoint: 100 });
    budget.divide(4);
    const { madeMs } = calls(budget, 'close', 200);
    await jest.advanceTimersByTimeAsync(3_000);
    expect(busiest(madeMs)).toBeLessThanOrEqual(25);
  });
});

import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { ProviderBusyError } from '../payment-provider.js';
import { WalletRefusal } from '../wallet/wallet-http.js';
import { FailureLimit } from './failure-limit.js';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

it('does not slow down calls that succeed', async () => {
  const limit = new FailureLimit(6);
  expect(await Promise.all(Array.from({ length: 50 }, () => limit.run(async () => 'made')))).toHaveLength(50);
});

it.each([
  [1, 12],
  [4, 2],
  [12, 1],
])(
  'lets each of %i instances make %i refused calls in two seconds, and puts off the others',
  async (instances, made) => {
    const limit = new FailureLimit(6);
    limit.divide(instances);
    const call = jest.fn(() => Promise.reject(new WalletRefusal('refused', 'NOT_ENOUGH', false)));
    const errors = Promise.all(Array.from({ length: 30 }, () => limit.run(call).catch((error: unknown) => error)));
    await jest.advanceTimersByTimeAsync(1_999);
    expect(call).toHaveBeenCalledTimes(made);
    await jest.advanceTimersByTimeAsync(1);
    expect((await errors).at(-1)).toBeInstanceOf(ProviderBusyError);
  },
);

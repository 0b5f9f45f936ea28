import { numberOfProviderRefund, providerRefundId, refundIdOf, refundKeyOf } from '@floodgate/payment-providers';
import { describe, expect, it } from '@jest/globals';
import { readTotal, type KnownRefund } from './note-refunds.js';

const refund = (number: number, amount: number, changes: Partial<KnownRefund> = {}): KnownRefund => ({
  number,
  amount,
  state: 'WAITING',
  isOutside: false,
  isFailed: false,
  ...changes,
});
const made = { state: 'DONE' } as const;
const failed = { isFailed: true } as const;

describe('money that the provider has returned in all', () => {
  it.each([
    ['without a request of ours', [], 100, null, [], 100],
    ['as recorded', [refund(0, 100, made)], 100, null, [], 0],
    ['by the confirmed refund', [refund(0, 100, made), refund(1, 50)], 150, 1, [1], 0],
    ['perhaps by a refund under way, whose own answer will say so', [refund(0, 100)], 100, null, [], 0],
    ['by a refund under way, and by hand', [refund(0, 100)], 130, null, [], 30],
    ['by the confirmed refund, and by hand before', [refund(0, 100)], 130, 0, [0], 30],
    ['by an old notice', [refund(0, 100, made), refund(1, 50, made)], 100, null, [], 0],
    ['again by hand after a failure', [refund(0, 100, made), refund(1, 50, failed)], 150, null, [1], 0],
    ['less than the failed refund', [refund(0, 50, failed)], 30, null, [], 30],
    ['besides what staff gave back in another way', [refund(0, 50, { ...made, isOutside: true })], 30, null, [], 30],
  ] as const)('%s', (_, refunds, returned, confirmed, done, unrequested) => {
    expect(readTotal(refunds, returned, confirmed)).toEqual({ done, unrequested });
  });
});

it('a refund is found by its public id, and by its id at the provider', () => {
  for (const number of [0, 1, 27]) {
    const key = { paymentId: 'pay-a_B-9', number };
    expect(refundKeyOf(refundIdOf(key))).toEqual(key);
    for (const failures of [0, 3])
      expect(numberOfProviderRefund(key.paymentId, providerRefundId({ ...key, failures }))).toBe(number);
  }
  expect([numberOfProviderRefund('pay-1', 'refund.pay-2'), numberOfProviderRefund('pay-1', 're_123')]).toEqual([
    null,
    null,
  ]);
});

import { expect, it } from '@jest/globals';
import type { Order } from './order.js';
import { timelineOf } from './timeline-texts.js';

const at = (minute: number): string => `2026-11-27T10:${String(minute).padStart(2, '0')}:00.000Z`;
const money = (amount: number) => ({ amount, currency: 'EUR' });
const order = {
  items: [
    { title: 'Kettle', quantity: 2 },
    { title: 'Cup', quantity: 1 },
  ],
  amount: money(4990),
  state: 'RELEASED',
  reason: 'cancelled-by-buyer',
  cause: 'refunded-by-staff',
  reservedAt: at(0),
  createdAt: at(1),
  payBy: at(10),
  paidAt: at(3),
  updatedAt: at(30),
  payments: [
    { provider: 'stripe', state: 'DECLINED', createdAt: at(1), updatedAt: at(2) },
    { provider: 'stripe', state: 'CAPTURED', createdAt: at(2), updatedAt: at(3) },
  ],
  parcels: [{ packedAt: null, shippedAt: at(5), deliveredAt: null, carrier: 'DHL', trackingNumber: 'T1' }],
  refunds: [{ amount: money(4990), reason: 'broken', createdAt: at(20), madeAt: at(30) }],
} as unknown as Order;

it('the history of an order is told in words, oldest first', () => {
  expect(timelineOf(order, 'en').map(({ text }) => text)).toEqual([
    'Reserved 2 × Kettle, Cup',
    'Order placed for €49.90',
    'Started payment with stripe',
    'Payment declined',
    'Started payment with stripe',
    'Paid €49.90',
    'Shipped with DHL T1',
    'Refund of €49.90 started: broken',
    '€49.90 refunded to the buyer',
    'Refunded by staff',
  ]);
  expect(timelineOf(order, 'zh-CN')).toHaveLength(10);
});

it.each([
  ['out-of-inventory', 'out of stock'],
  ['captured while the order was CLOSED', 'late payment'],
])('a refund by the platform has its reason in words: %s', (reason, words) => {
  const refunds = [{ ...order.refunds[0]!, reason }];
  expect(timelineOf({ ...order, refunds }, 'en').map(({ text }) => text)).toContain(
    `Refund of €49.90 started: ${words}`,
  );
});

it('shows a chargeback and its reversal, and calls neither a refund', () => {
  const payments = [{ id: 'p', pays: true, provider: 'stripe', state: 'CAPTURED', createdAt: at(2) }];
  const reversal = { amount: money(4990), at: at(40) };
  const refunds = [{ paymentId: 'p', amount: money(0), createdAt: at(20), madeAt: at(20), chargeback: true, reversal }];
  const reversed = { ...order, cause: 'refunded-at-provider', payments, refunds } as unknown as Order;
  expect(
    timelineOf(reversed, 'en')
      .map(({ text }) => text)
      .slice(-3),
  ).toEqual([
    '€49.90 charged back by the buyer’s bank',
    'Cancelled after a chargeback',
    'Chargeback reversed: €49.90 returned to you',
  ]);
});

it('shows what staff did between the order’s own events', () => {
  const acts = [
    { at: at(2), kind: 'deadline-extended', payBy: at(50) },
    { at: at(6), kind: 'codes-replaced', codes: 2 },
  ] as const;
  expect(
    timelineOf({ ...order, payments: [], refunds: [] }, 'en', acts)
      .map(({ text }) => text)
      .slice(2, 6),
  ).toEqual([
    expect.stringMatching(/^Deadline extended to .*27/),
    'Paid €49.90',
    'Shipped with DHL T1',
    '2 voucher codes replaced',
  ]);
});

it('does not guess the reason for an end that it does not know', () => {
  expect(timelineOf({ ...order, cause: 'invented-later' }, 'en').at(-1)!.text).toBe('Cancelled: reason unknown');
});

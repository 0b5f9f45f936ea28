import { expect, it } from '@jest/globals';
import { minorUnits, notRefunded, standingOf, toPack, type Order } from './order.js';

const line = { itemId: 'mug', kind: 'goods', ordered: 3, out: 0, dropped: 0, owed: 3 };
const order = (more: object): Order =>
  ({
    items: [{ itemId: 'mug', quantity: 3 }],
    lines: [line],
    state: 'PAID',
    paidAt: '2026-11-27T10:00:00.000Z',
    refunding: false,
    refunds: [],
    ...more,
  }) as unknown as Order;

it.each([
  ['open', {}],
  ['packed', { parcel: { state: 'packed' } }],
  ['refunding', { refunding: true, parcel: { state: 'packed' } }],
  ['refunded', { state: 'RELEASED' }],
  ['released', { state: 'RELEASED', paidAt: null }],
  ['unpaid', { state: 'ORDERED', paidAt: null }],
  ['waiting', { state: 'ORDERED', paidAt: null, atPickup: true }],
  ['open', { state: 'FULFILLED' }],
  ['codes', { state: 'FULFILLED', lines: [{ ...line, kind: 'voucher' }] }],
  ['collected', { state: 'FULFILLED', handedOverAt: '2026-11-27T11:00:00.000Z' }],
])('an order is %s', (standing, more) => expect(standingOf(order(more))).toBe(standing));

it.each([
  [[2], { lines: [{ ...line, dropped: 1, owed: 2 }] }],
  [[3], { state: 'ORDERED', atPickup: true }],
  [[], { lines: [{ ...line, dropped: 3, owed: 0 }] }],
  [[], { refunding: true, lines: [{ ...line, out: 3, owed: 0 }] }],
])('the slip has the units %j', (units, more) =>
  expect(toPack(order(more)).map(({ quantity }) => quantity)).toEqual(units),
);

it('units that were refunded after they had left cannot be refunded again', () => {
  const lines = [{ ...line, out: 3, owed: 0, refunded: 2 }];
  expect(notRefunded(order({ lines }))).toMatchObject([{ quantity: 1 }]);
});

it.each([
  ['12.50', 'EUR', 1250],
  ['12,5', 'EUR', 1250],
  [' 7 ', 'GBP', 700],
  ['1200', 'JPY', 1200],
  ['1.5', 'JPY', null],
  ['1.234', 'EUR', null],
  ['1,234.00', 'EUR', null],
  ['-5', 'EUR', null],
  ['', 'EUR', null],
])('the amount %j in %s is %j', (text, currency, minor) => expect(minorUnits(text, currency)).toBe(minor));

import { describe, expect, it } from '@jest/globals';
import { bookDifferences, nothing, type ShopOrder } from './shop-books.js';

const books = new Map([
  ['partly-refunded', { units: 1, amount: 400 }],
  ['released', nothing],
  ['refused', nothing],
]);
const sold: ShopOrder = {
  id: 'S.r1',
  shopOrderNumber: 'partly-refunded',
  state: 'FULFILLED',
  lines: [{ ordered: 2, refunded: 1 }],
  money: { kept: { amount: 400 } },
};
const released: ShopOrder = {
  id: 'S.r2',
  shopOrderNumber: 'released',
  state: 'RELEASED',
  lines: [{ ordered: 1 }],
  money: { kept: { amount: 0 } },
};

describe("a shop's books", () => {
  it('equal ours if each number has the same units and money', () => {
    expect(bookDifferences(books, [sold, released], 1)).toEqual([]);
  });

  it.each<[string, ShopOrder[], string]>([
    ['a lost order', [released], 'and no order in ours'],
    ['a lost refund of a unit', [{ ...sold, lines: [{ ordered: 2 }] }, released], '2 units for 400 in ours'],
    ['a refund that was booked twice', [{ ...sold, money: released.money }, released], '1 units for 0 in ours'],
    ['a released order that was sold', [sold, { ...released, state: 'PAID' }], 'released has 0 units'],
    ['two orders with one number', [sold, released, { ...released, id: 'S.r3' }], 'released has 2 orders'],
    ['an order that nobody placed', [sold, { ...released, shopOrderNumber: 'other' }], 'never placed other'],
  ])('show %s', (_, orders, difference) => {
    expect(bookDifferences(books, orders, 1)).toEqual([expect.stringContaining(difference)]);
  });

  it('must have as many units as the audit', () => {
    expect(bookDifferences(books, [sold, released], 2)).toEqual(['the shop has sold 1 units, and the audit counts 2']);
  });
});

import { expect, it } from '@jest/globals';
import { minorUnits, standingOf, type Order } from './order.js';

const order = (more: object): Order =>
  ({ state: 'PAID', paidAt: '2026-11-27T10:00:00.000Z', refunding: false, refunds: [], ...more }) as unknown as Order;

it.each([
  ['open', {}],
  ['packed', { parcel: { state: 'packed' } }],
  ['refunding', { refunding: true, parcel: { state: 'packed' } }],
  ['refunded', { state: 'RELEASED' }],
  ['released', { state: 'RELEASED', paidAt: null }],
  ['unpaid', { state: 'ORDERED', paidAt: null }],
  ['codes', { state: 'FULFILLED' }],
])('an order is %s', (standing, more) => expect(standingOf(order(more))).toBe(standing));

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

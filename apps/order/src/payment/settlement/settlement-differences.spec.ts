import type { MovedMoney } from '@floodgate/payment-providers';
import { describe, expect, it } from '@jest/globals';
import { differencesOf, type OurPayment } from './settlement-differences.js';

const ours = (changes: Partial<OurPayment> = {}): OurPayment => ({
  paymentId: 'p',
  orderId: 'o',
  amount: 250,
  currency: 'GBP',
  state: 'CAPTURED',
  pays: true,
  orderState: 'PAID',
  made: 0,
  owed: 0,
  outside: 0,
  ...changes,
});
const theirs = (changes: Partial<MovedMoney> = {}): MovedMoney => ({
  paymentId: 'p',
  orderId: 'o',
  currency: 'GBP',
  captured: 250,
  refunded: 0,
  ...changes,
});
const refunded = { state: 'REFUNDED', orderState: 'CLOSED', made: 250 } as const;

describe('no difference:', () => {
  it.each([
    ['a captured payment and its paid order', ours(), theirs()],
    ['one whose order is fulfilled', ours({ orderState: 'FULFILLED' }), theirs()],
    ['one that was refunded as requested', ours(refunded), theirs({ refunded: 250 })],
    [
      'a refunded second payment of an order that stays paid',
      ours({ pays: false, state: 'REFUNDED', made: 250 }),
      theirs({ refunded: 250 }),
    ],
    ['one whose money staff gave back outside of the provider', ours({ ...refunded, made: 0, outside: 250 }), theirs()],
    ['a paid order of which a part was refunded', ours({ made: 100 }), theirs({ refunded: 100 })],
    [
      'an order whose money was returned in parts, one of them by staff',
      ours({ ...refunded, made: 150, outside: 100 }),
      theirs({ refunded: 150 }),
    ],
    ['one that was never paid', ours({ state: 'CLOSED', pays: false, orderState: 'CLOSED' }), theirs({ captured: 0 })],
    ['one that never reached the provider', ours({ state: 'STARTING', pays: false, orderState: 'PENDING' }), null],
    ['an unknown one without money', null, theirs({ captured: 0 })],
    ['no payment on either side', null, null],
  ])('%s', (_, here, there) => {
    expect(differencesOf(here, there)).toEqual([]);
  });
});

describe('a difference:', () => {
  it.each([
    ['captured there, unknown here', null, theirs(), ['not-here']],
    ['captured here, unknown there', ours(), null, ['not-there']],
    ['refunded here, unknown there', ours(refunded), null, ['not-there']],
    ['another order', ours(), theirs({ orderId: 'x' }), ['other-order']],
    [
      'captured there, open here',
      ours({ state: 'OPEN', pays: false, orderState: 'PENDING' }),
      theirs(),
      ['state', 'no-order'],
    ],
    ['captured here, open there', ours(), theirs({ captured: 0 }), ['state']],
    ['another amount', ours(), theirs({ captured: 251 }), ['amount']],
    ['another currency', ours(), theirs({ currency: 'EUR' }), ['amount']],
    [
      'a refund that was requested and not made',
      ours({ owed: 250, orderState: 'REFUNDING' }),
      theirs(),
      ['refund-missing'],
    ],
    ['a refund that is done here and not made there', ours(refunded), theirs(), ['refund-missing']],
    ['a part that was refunded at the provider', ours(), theirs({ refunded: 100 }), ['refund-unasked']],
    ['a part that was requested and not refunded', ours({ owed: 100 }), theirs(), ['refund-missing']],
    [
      'late money of which only a part was refunded',
      ours({ pays: false, orderState: 'CLOSED', made: 100 }),
      theirs({ refunded: 100 }),
      ['no-order'],
    ],
    ['a partial refund instead of a whole one', ours(refunded), theirs({ refunded: 100 }), ['refund-missing']],
    ['a double refund', ours(refunded), theirs({ refunded: 500 }), ['refund-double']],
    [
      'a refund by the provider and by staff',
      ours({ ...refunded, made: 0, outside: 250 }),
      theirs({ refunded: 250 }),
      ['refund-double'],
    ],
    [
      'a refund that was not requested',
      ours({ pays: false, orderState: 'CLOSED' }),
      theirs({ refunded: 250 }),
      ['refund-unasked'],
    ],
    [
      'a paid order whose payment was refunded',
      ours(),
      theirs({ refunded: 250 }),
      ['refund-unasked', 'paid-and-refunded'],
    ],
    [
      'a refund that is made there and waiting here',
      ours({ owed: 250, orderState: 'REFUNDING' }),
      theirs({ refunded: 250 }),
      ['state'],
    ],
    [
      'a refund that is made on both sides but still waiting in our queue',
      ours({ state: 'REFUNDED', orderState: 'CLOSED', owed: 250 }),
      theirs({ refunded: 250 }),
      ['state'],
    ],
    ['captured money without an order', ours({ pays: false, orderState: 'CLOSED' }), theirs(), ['no-order']],
    ['money of an order that another payment paid', ours({ pays: false }), theirs(), ['no-order']],
  ])('%s', (_, here, there, kinds) => {
    expect(differencesOf(here, there)).toEqual(kinds);
  });
});

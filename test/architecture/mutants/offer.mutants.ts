import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'apps/order/src/stock/offer/offer.int-spec.ts';
const sql = 'apps/order/src/stock/offer/offer.sql.ts';
const orderOffer = 'apps/order/src/purchase/steps/order-offer.ts';

/** Mutants of the offer that an order keeps. */
export const offerMutants: readonly Mutant[] = [
  {
    name: 'old-order-gets-new-words',
    guard: 'an order names the item as its buyer saw it',
    file: sql,
    find: 'item_id = ${itemId} AND from_at <= ${offeredAtSql(order)}',
    replace: 'item_id = ${itemId}',
    test: { path, name: 'has the words of its reservation' },
  },
  {
    name: 'mail-trusts-stored-titles',
    guard: 'a mail names the item as its buyer saw it, also if the news of an edit is late',
    file: 'apps/notification/src/sale/offer.client.ts',
    find: '!purpose.isForLog ||',
    replace: '!purpose ||',
    test: {
      path: 'apps/notification/src/tell-buyer/tell-buyer.consumer.int-spec.ts',
      name: 'report the order, the payment and the release',
    },
  },
  {
    name: 'mail-prefers-uncorrected-terms',
    guard: 'the confirmation has the terms that its buyer saw, also if the order learned them late',
    file: 'apps/notification/src/tell-buyer/letter.ts',
    find: '(sale?.offer?.terms ?? order.terms)',
    replace: '(order.terms ?? sale?.offer?.terms)',
    test: { path: 'apps/notification/src/tell-buyer/letter.spec.ts', name: 'which may correct those' },
  },
  {
    name: 'late-terms-miss-their-order',
    guard: 'an order has the terms that its buyer saw, also if their news is late',
    file: 'apps/order/src/stock/offer/read-offers.ts',
    find: '(offer.terms ?? order.terms)',
    replace: '(order.terms ?? offer.terms)',
    test: { path, name: 'also if their news came after the order' },
  },
  {
    name: 'old-order-gets-later-seller',
    guard: 'a receipt names no later company',
    file: sql,
    find: 'ORDER BY from_at > ${offeredAtSql(order)}, ',
    replace: 'ORDER BY ',
    test: { path, name: 'has the seller and the terms of its reservation' },
  },
  {
    name: 'waitlist-pays-raised-price',
    guard: 'a buyer on the waitlist pays no more than was agreed',
    file: 'apps/order/src/purchase/wish/serve-wishes.ts',
    find: 'agreementAt(madeAt)',
    replace: 'madeAt && agreementAt(new Date(nowMs))',
    test: { path, name: 'the agreed price, if it has risen' },
  },
  {
    name: 'winner-pays-raised-price',
    guard: 'the winner of a raffle pays no more than was agreed',
    file: 'apps/order/src/purchase/raffle/grant-units.ts',
    find: 'agreementAt(enteredAt)',
    replace: 'enteredAt && agreementAt(new Date(nowMs))',
    test: { path, name: 'wins the offer of the entry' },
  },
  {
    name: 'lower-price-is-kept-back',
    guard: 'a buyer who has waited gets a lower price',
    file: orderOffer,
    find: 'isUnchanged || isCheaperNow',
    replace: 'isUnchanged && !isCheaperNow',
    test: { path, name: 'the present price, if it has fallen' },
  },
  {
    name: 'late-money-gets-new-offer',
    guard: 'the order that late money buys keeps the offer of the first one',
    file: 'apps/order/src/purchase/place-order/arbiter.ts',
    find: "work.sale.latePayment === 'reacquire'",
    replace: "work.sale.latePayment === 'refund'",
    test: { path: 'apps/order/src/payment/late-money/reacquire.int-spec.ts', name: 'keeps the offer' },
  },
  {
    name: 'closed-raffle-gets-dearer',
    guard: 'no price rises after the entries of a raffle have closed',
    file: 'apps/promotion/src/sale/change/worse-for-entrants.ts',
    find: 'nowMs < sale.entriesCloseAtMs',
    replace: 'nowMs < sale.closesAtMs',
    test: { path: 'apps/promotion/src/sale/change/change-sale.spec.ts', name: 'cannot make a raffle worse' },
  },
];

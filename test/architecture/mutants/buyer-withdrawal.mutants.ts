import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'test/integration/fulfilment/buyer-withdrawal.int-spec.ts';
const declare = 'apps/order/src/purchase/buyer-withdrawal/declare-withdrawal.controller.ts';
const refused = { path, name: 'is refused for other orders and units' };
const erased = { path, name: 'keeps its order from being erased or purged' };
const folder = 'apps/order/src/payment/closing/buyer-withdrawal';
const settlement = `${folder}/withdrawal-settlement.ts`;
const controller = `${folder}/settle-withdrawal.controller.ts`;
const settling = (name: string) => ({ path: `${folder}/settle-withdrawal.int-spec.ts`, name });

/** Mutants of the terms of orders, and of buyers' withdrawals. */
export const buyerWithdrawalMutants: readonly Mutant[] = [
  {
    name: 'outdated-terms-applied',
    guard: 'a late message does not bring back older terms',
    file: 'apps/order/src/stock/offer/offer-history.ts',
    find: 'ORDER BY t.from_at)',
    replace: 'ORDER BY t.from_at DESC)',
    test: {
      path: 'apps/order/src/stock/offer/offer.int-spec.ts',
      name: 'has the seller and the terms of its reservation',
    },
  },
  {
    name: 'withdrawal-declared-twice',
    guard: 'a repeated request declares no second withdrawal',
    file: declare,
    find: 'await this.keys.bind(tx, scope,',
    replace: 'await this.keys.bind(tx, { ...scope, key: `${number}` },',
    test: { path, name: 'is declared once, moves nothing' },
  },
  {
    name: 'withdrawal-of-more-units',
    guard: 'a buyer withdraws only from units of the order',
    file: declare,
    find: 'if (quantity > remaining)',
    replace: 'if (quantity > remaining + 1)',
    test: refused,
  },
  {
    name: 'open-withdrawal-is-finished',
    guard: 'an open withdrawal keeps its order from being erased or purged',
    file: 'apps/order/src/purchase/order/lines.sql.ts',
    find: 'AND NOT ${hasOpenBuyerWithdrawalSql}',
    replace: '',
    test: erased,
  },
  {
    name: 'withdrawal-keeps-reason',
    guard: 'an erasure removes the reason of a withdrawal',
    file: 'apps/order/src/records/person/personal-columns.ts',
    find: "rules: [{ rows: ofOrders, set: { reason: 'NULL' } }]",
    replace: "rules: [{ rows: ofOrders, set: { reason: 't.reason' } }]",
    test: erased,
  },
  {
    name: 'confirmation-superseded',
    guard: 'a withdrawal is confirmed also after newer news of its order',
    file: 'apps/notification/src/buyer-withdrawal/confirm-withdrawal.consumer.ts',
    find: "fate: 'pending'",
    replace: "fate: one.isOld ? 'superseded' : 'pending'",
    test: {
      path: 'apps/notification/src/tell-buyer/tell-buyer.consumer.int-spec.ts',
      name: 'confirm a withdrawal once',
    },
  },
  {
    name: 'settlement-keeps-fee',
    guard: 'the fee goes back when no unit stays with the buyer',
    file: settlement,
    find: 'isEverything ? rest : Math.min(forItems, rest)',
    replace: 'Math.min(forItems, rest)',
    test: settling('refunds its own items once'),
  },
  {
    name: 'withdrawal-settled-twice',
    guard: 'a repeated request gets the first response, and refunds nothing',
    file: controller,
    find: "if (state === 'refunded')",
    replace: "if (state === 'refunded' && number < 0)",
    test: settling('refunds its own items once'),
  },
  {
    name: 'settlement-without-limit',
    guard: "a settlement counts for the support's limit",
    file: controller,
    find: 'if (tooMany) return tooMany;',
    replace: 'if (tooMany && number < 0) return tooMany;',
    test: settling('is refused for strangers'),
  },
  {
    name: 'refund-for-answered-withdrawal',
    guard: 'a refund is for an open withdrawal before an answered one',
    file: `${folder}/assign-units.ts`,
    find: 'answeredAtMs === null',
    replace: 'answeredAtMs !== 0',
    test: settling('settles the oldest open withdrawal'),
  },
  {
    name: 'fee-leaves-to-do',
    guard: 'a withdrawal from everything stays open until the fee is back',
    file: settlement,
    find: '(await moneyLeftOf(tx, order)) > 0',
    replace: '(await moneyLeftOf(tx, order)) < 0',
    test: settling('leaves the withdrawal open for the fee'),
  },
  {
    name: 'amount-refunded-twice',
    guard: 'a settlement deducts the amounts that went back before',
    file: settlement,
    find: 'share - withdrawal.credit',
    replace: 'share',
    test: settling('counts as an amount'),
  },
  {
    name: 'withdrawn-voucher-redeemed',
    guard: 'a withdrawn voucher is redeemed only on purpose',
    file: 'apps/order/src/delivery/codes/code-redeemer.ts',
    find: 'Math.max(0, owed - withdrawn)',
    replace: 'Math.max(owed, withdrawn)',
    test: settling('is redeemed only on purpose'),
  },
  {
    name: 'withdrawn-order-shipped',
    guard: "a courier's file holds back an order whose buyer has withdrawn",
    file: 'apps/fulfilment/src/parcel/move-orders.ts',
    find: 'holdsWithdrawn && isWithdrawn',
    replace: 'holdsWithdrawn && nowMs < 0',
    test: { path, name: 'holds its order back from a courier' },
  },
];

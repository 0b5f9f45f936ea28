import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'test/integration/fulfilment/buyer-withdrawal.int-spec.ts';
const declare = 'apps/order/src/purchase/buyer-withdrawal/declare-withdrawal.controller.ts';
const refused = { path, name: 'is refused for other orders and units' };
const erased = { path, name: 'keeps its order from being erased or purged' };

/** Mutants of the terms of orders, and of buyers' withdrawals. */
export const buyerWithdrawalMutants: readonly Mutant[] = [
  {
    name: 'outdated-terms-applied',
    guard: 'a late message does not bring back older terms',
    file: 'apps/order/src/stock/sale/shop-terms.consumer.ts',
    find: ' WHERE t.saved_at_ms < $3',
    replace: '',
    test: { path, name: 'are those of its shop when it was made' },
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
    name: 'earlier-refund-settles-withdrawal',
    guard: 'a refund before a withdrawal does not settle it',
    file: declare,
    find: 'upTo: unitsGone(facts, item.itemId) + item.quantity',
    replace: 'upTo: item.quantity',
    test: { path, name: 'is settled by a refund of its own units' },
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
];

import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const lines = 'apps/order/src/purchase/ending/lines.int-spec.ts';
const pickup = 'apps/order/src/delivery/hand-over/hand-over.int-spec.ts';
const purge = 'apps/order/src/records/purge/purge.int-spec.ts';

/** Mutants of the code that gives each unit one fate after the payment. */
export const linesMutants: readonly Mutant[] = [
  {
    name: 'left-unit-sold-again',
    guard: 'units that have left are written off when their order ends',
    file: 'apps/order/src/purchase/ending/order-ending.ts',
    find: 'Math.min(ordered, out + unitsOf(',
    replace: 'Math.min(ordered, unitsOf(',
    test: { path: lines, name: 'are not sold again after a chargeback, and nothing more is shipped' },
  },
  {
    name: 'old-instance-frees-left-unit',
    guard: 'Postgres refuses to free units that have left',
    file: 'apps/order/src/migrations/add-moves.migration.ts',
    find: '> units_of(NEW.missing, item_id)',
    replace: '< 0',
    test: { path: lines, name: 'cannot be freed by an instance of the previous release' },
  },
  {
    name: 'undo-takes-back-hand-over',
    guard: 'undoing a parcel leaves a hand-over alone',
    file: 'apps/order/src/purchase/order/lines.store.ts',
    find: "cause === 'parcel');",
    replace: "cause !== 'code');",
    test: { path: lines, name: 'stay out after a hand-over when their parcel is undone, and get no further parcel' },
  },
  {
    name: 'refunded-ticket-keeps-code',
    guard: 'a refund by item takes the code from the buyer',
    file: 'apps/order/src/purchase/steps/claim-codes.ts',
    find: 'if (spareIds.length === 0) return [];',
    replace: 'if (spareIds.length >= 0) return [];',
    test: { path: lines, name: 'ends a ticket, and tells staff of tickets that were used' },
  },
  {
    name: 'till-ignores-lines',
    guard: 'a till redeems no more codes than an order owes',
    file: 'apps/order/src/delivery/codes/code-redeemer.ts',
    find: 'if (spare) return',
    replace: 'if (spare && orders.length < 0) return',
    test: { path: lines, name: 'limits the tickets of an order that still has all of its codes' },
  },
  {
    name: 'free-ticket-ends-with-money',
    guard: 'an order goes on with its free units after the others were refunded',
    file: 'apps/order/src/payment/race/payment.effects.ts',
    find: '!goingOn.has(paymentId)',
    replace: 'paymentId',
    test: { path: lines, name: 'leaves a free ticket valid, although it returns all money' },
  },
  {
    name: 'withdrawal-forgets-goods',
    guard: 'a withdrawal refunds the goods beside a voucher',
    file: 'apps/order/src/payment/closing/withdrawal/withdrawal.store.ts',
    find: 'k.keeps AND NOT k.owes',
    replace: 'k.keeps',
    test: { path: lines, name: 'refunds the goods of an order whose buyer keeps a voucher' },
  },
  {
    name: 'withdrawal-looks-once',
    guard: 'a withdrawal looks again at an order whose parcel is undone',
    file: 'apps/order/src/delivery/shipment/shipment.controller.ts',
    find: 'await this.withdrawals.reopen(tx, saleId);',
    replace: ';',
    test: { path: lines, name: 'refunds an order whose shipping is undone later' },
  },
  {
    name: 'collected-twice',
    guard: 'a second till is refused',
    file: 'apps/order/src/delivery/hand-over/hand-over-order.ts',
    find: 'move.causeId === receipt',
    replace: 'move.number > 0',
    test: { path: pickup, name: 'is given to one of two tills' },
  },
  {
    name: 'purged-before-delivery',
    guard: 'a purge waits for orders that owe something',
    file: 'apps/order/src/records/purge/purge-sale.ts',
    find: "orders.length > 0 && unfinished !== 'abandon'",
    replace: "orders.length > 0 && unfinished === 'wait'",
    test: { path: purge, name: 'while an order owes goods, until staff abandon it' },
  },
  {
    name: 'refund-takes-back-hand-over-answer',
    guard: 'a till is not refused after its goods were recorded as gone',
    file: 'apps/order/src/delivery/hand-over/hand-over.controller.ts',
    find: 'isRefunded(found.order)',
    replace: 'found.order.state === "FULFILLED"',
    test: { path: pickup, name: 'keep their answer if a refund follows' },
  },
  {
    name: 'withdrawn-sale-hands-over',
    guard: 'an unpaid order of a withdrawn sale is not handed over',
    file: 'apps/order/src/delivery/hand-over/hand-over.controller.ts',
    find: "found.sale.state === 'WITHDRAWN'",
    replace: "found.sale.state === 'PAUSED'",
    test: { path: pickup, name: 'is not handed over after its sale was withdrawn' },
  },
  {
    name: 'collected-goods-refunded-by-withdrawal',
    guard: 'a withdrawal does not refund goods that were collected and paid just before it',
    file: 'apps/order/src/payment/race/payment.effects.ts',
    find: '.moves).length === 0',
    replace: '.moves).length >= 0',
    test: { path: pickup, name: 'stays paid if its goods left just before' },
  },
  {
    name: 'refunded-goods-handed-over',
    guard: 'a till does not hand over goods that were refunded',
    file: 'apps/order/src/delivery/hand-over/hand-over-order.ts',
    find: 'Math.max(dropped, refunded) >= ordered',
    replace: 'Math.max(dropped, refunded) > ordered',
    test: {
      path: 'apps/order/src/delivery/hand-over/hand-over.int-spec.ts',
      name: 'are refused if all of them were refunded by item',
    },
  },
];

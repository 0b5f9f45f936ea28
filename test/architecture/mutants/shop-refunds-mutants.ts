import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const outside = 'apps/order/src/payment/outside';
const spec = `${outside}/shop-refunds.int-spec.ts`;

/** Money that goes back outside Floodgate is booked as reported, once, and restocks only what the report says. */
export const shopRefundsMutants: readonly Mutant[] = [
  {
    name: 'shop-order-stays-owed',
    guard: 'cancelling a sale leaves the orders alone that a shop has confirmed',
    file: 'apps/order/src/purchase/steps/create-order.ts',
    find: 'await addMoves(tx, sale.saleId, moves);',
    replace: '',
    test: { path: 'apps/order/src/payment/outside/shop-refunds.int-spec.ts', name: 'counts as delivered' },
  },
  {
    name: 'staff-restock-shop-goods',
    guard: "only the shop's report puts the goods that it delivers back on sale",
    file: 'apps/order/src/purchase/ending/drop-units.ts',
    find: 'areBackInShop ? withShop : []',
    replace: 'withShop',
    test: { path: 'apps/order/src/payment/outside/shop-refunds.int-spec.ts', name: 'returns no unit when staff' },
  },
  {
    name: 'reported-part-ends-order',
    guard: 'a report of a part books only that part',
    file: `${outside}/shop-refunds.ts`,
    find: 'if (paid) return worthOf(paid, payment, refunds);',
    replace: 'if (paid) return worthOf(paid, payment, refunds) * Infinity;',
    test: { path: spec, name: 'books a part once' },
  },
  {
    name: 'reported-refund-booked-again',
    guard: 'a stored report is booked once',
    file: `${outside}/reported-refund.store.ts`,
    find: 'AND NOT is_booked RETURNING',
    replace: 'RETURNING',
    test: { path: spec, name: 'tells equal parts apart' },
  },
  {
    name: 'resells-lost-parcel',
    guard: "a shop's refund restocks nothing unless its report says so",
    file: `${outside}/shop-refunds.ts`,
    find: "report.units !== 'sell'",
    replace: "report.units === 'missing'",
    test: { path: spec, name: 'writes off the units it names' },
  },
  {
    name: 'full-refund-restocks-unnamed-units',
    guard: 'a full refund that names units restocks no others',
    file: `${outside}/shop-refunds.ts`,
    find: 'areMissing || report.items',
    replace: 'areMissing',
    test: { path: spec, name: 'restocks only the named units' },
  },
  {
    name: 'second-payment-writes-off',
    guard: 'refunding a second payment leaves the units alone',
    file: `${outside}/shop-refunds.ts`,
    find: 'pays && isLive(order)',
    replace: 'isLive(order)',
    test: { path: `${outside}/shop-checkout.int-spec.ts`, name: 'writes off nothing for a second payment' },
  },
  {
    name: 'mistyped-refund-returns-all',
    guard: 'a mistyped refund ID is no full refund',
    file: `${outside}/shop-money.ts`,
    find: 'ownId && !paid && !items',
    replace: 'ownId && !paid && !items && units',
    test: { path: spec, name: 'its ID is mistyped' },
  },
  {
    name: 'yen-refunded-as-pounds',
    guard: "an amount in another currency never counts as the order's",
    file: `${outside}/refund-report.ts`,
    find: 'payment.paid?.currency) return 0;',
    replace: 'payment.paid?.currency) return paid.amount;',
    test: { path: spec, name: 'a refund in yen' },
  },
  {
    name: 'dashboard-refund-restocks',
    guard: "a refund in the provider's dashboard writes its units off",
    file: 'apps/order/src/payment/race/payment-effects.ts',
    find: 'for (const rid of rids) await this.units.dropAll(tx, rid);',
    replace: '',
    test: { path: 'apps/order/src/payment/race/payment-webhook-handler.int-spec.ts', name: 'writes its units off' },
  },
];

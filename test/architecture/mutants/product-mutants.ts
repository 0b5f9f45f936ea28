import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Only the products that are on sale are sold. */
export const productMutants: readonly Mutant[] = [
  {
    name: 'pulled-product-ordered',
    guard: 'Postgres refuses an order of a pulled product',
    file: 'apps/order/src/purchase/steps/check-inventory.ts',
    find: '...pulled.map((subject) => ({ subject, reason: productPulled })),',
    replace: '...pulled.slice(0, 0).map((subject) => ({ subject, reason: productPulled })),',
    test: {
      path: 'apps/order/src/purchase/pull/pull.int-spec.ts',
      name: 'stays off sale when its unpaid orders expire',
    },
  },
  {
    name: 'pulled-product-granted',
    guard: 'a queue grants no unit of a pulled product',
    file: 'apps/order/src/purchase/steps/check-inventory.ts',
    find: '!skuOf(itemId).isPulled',
    replace: '!!skuOf(itemId)',
    test: { path: 'apps/order/src/purchase/pull/pull.int-spec.ts', name: 'goes to nobody in the queue' },
  },
  {
    name: 'pulled-product-in-redis',
    guard: 'Redis has no units of a pulled product, even after a rebuild',
    file: 'apps/order/src/stock/ledger/redis-allotments.ts',
    find: 'SELECT pulled_by IS NOT NULL',
    replace: 'SELECT false',
    test: {
      path: 'apps/order/src/purchase/pull/pull.int-spec.ts',
      name: 'stays off sale when its unpaid orders expire',
    },
  },
  {
    name: 'pulled-product-payable',
    guard: 'the unpaid orders of a pulled product are cancelled',
    file: 'apps/order/src/purchase/pull/pull.controller.ts',
    find: 'ridsOf(false)',
    replace: 'ridsOf(true)',
    test: { path: 'apps/order/src/purchase/pull/pull.int-spec.ts', name: 'cancels the unpaid orders that contain it' },
  },
  {
    name: 'pulled-stock-handed-over',
    guard: 'a copy takes over no units of a pulled product',
    file: 'apps/order/src/records/overview/item-units.ts',
    find: 'WHEN pulled_by IS NULL',
    replace: 'WHEN true',
    test: { path: 'apps/order/src/purchase/pull/pull.int-spec.ts', name: 'leaves nothing to a copy' },
  },
  {
    name: 'pulled-product-copied',
    guard: 'a copy plans no units of a pulled product',
    file: 'apps/promotion/src/sale/draft/new-draft.ts',
    find: 'pulled ? 0',
    replace: 'pulled ? planned',
    test: { path: 'apps/promotion/src/sale/stock.consumer.int-spec.ts', name: 'a copy gets none of its units' },
  },
  {
    name: 'operators-pull-undone',
    guard: "a merchant cannot undo an operator's pull",
    file: 'apps/order/src/purchase/pull/pull.controller.ts',
    find: ".includes('operator')",
    replace: '.includes(null)',
    test: { path: 'apps/order/src/purchase/pull/pull.int-spec.ts', name: 'is restored only by an operator' },
  },
  {
    name: 'rival-pulls-product',
    guard: "a merchant cannot pull another merchant's product",
    file: 'apps/order/src/purchase/pull/pull.controller.ts',
    find: '!sale || refuseStockChange(request.actor, sale, 0)',
    replace: '!sale',
    test: { path: 'apps/order/src/purchase/pull/pull.int-spec.ts', name: "must be an item of the merchant's own sale" },
  },
  {
    name: 'item-number-reused',
    guard: "an added product never gets a dropped one's number, with its entries and codes",
    file: 'apps/promotion/src/sale/change/changed-fields.ts',
    find: 'numberItems(items, sale)',
    replace: 'numberItems(items, { ...sale, formerItems: [] })',
    test: {
      path: 'apps/promotion/src/sale/change/product-list.spec.ts',
      name: 'never pass a number on to another product',
    },
  },
  {
    name: 'products-change-after-arming',
    guard: 'the product list is fixed once the order service may have copied it',
    file: 'libs/contracts/src/terms/sale-terms.ts',
    find: 'kind.plain(skuSchema, skuSchema), beforeArming',
    replace: 'kind.plain(skuSchema, skuSchema), consented',
    test: {
      path: 'apps/promotion/src/sale/change/product-list.spec.ts',
      name: 'cannot change once the arming was requested',
    },
  },
];

import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const reserve = 'apps/seckill/src/stock/reserve.lua';
const inRedis = {
  path: 'apps/seckill/src/stock/reserve.limits.int-spec.ts',
  name: 'counts all variants together: in one basket, in one batch and in later ones',
};
const inPostgres = {
  path: 'apps/order/src/purchase/place-order/arbiter.int-spec.ts',
  name: 'is enforced by Postgres alone, if Redis has accepted too much',
};
const variants = (name: string) => ({ path: 'apps/promotion/src/sale/variants.spec.ts', name });

/** Mutants of the limit of a product over all its variants. */
export const productLimitMutants: readonly Mutant[] = [
  {
    name: 'basket-of-sizes-passes-limit',
    guard: 'Redis adds up the variants in one basket',
    file: reserve,
    find: '(list.ofProduct[product] or 0) + quantity',
    replace: 'quantity',
    test: inRedis,
  },
  {
    name: 'batch-of-sizes-passes-limit',
    guard: 'Redis counts the variants that earlier attempts of the batch have got',
    file: reserve,
    find: 'readProductUnits(product, person) + quantity end',
    replace: 'readProductUnits(product, person) end',
    test: inRedis,
  },
  {
    name: 'held-sizes-pass-limit',
    guard: 'Redis counts the variants that a person has already',
    file: reserve,
    find: 'total = total + tonumber(units)',
    replace: 'total = 0',
    test: inRedis,
  },
  {
    name: 'postgres-ignores-product-limit',
    guard: 'Postgres enforces the limit of a product, even if Redis accepted more',
    file: 'apps/order/src/purchase/steps/purchase-limits.ts',
    find: 'if (item?.productLimit) add(',
    replace: 'if (item?.productLimit === 0) add(',
    test: inPostgres,
  },
  {
    name: 'variants-without-count',
    guard: "each variant of a product with a limit has a count of the person's units",
    file: 'apps/order/src/stock/sale/copy-items.ts',
    find: 'items.map(itemLimitOf)',
    replace: 'items.map((i) => (i.productLimit ? null : itemLimitOf(i)))',
    test: inPostgres,
  },
  {
    name: 'variant-leaves-its-limit',
    guard: 'after the approval, a product with a limit keeps its variants',
    file: 'apps/promotion/src/sale/change/regrouped-variants.ts',
    find: 'return isLimited &&',
    replace: 'return isLimited && at < 0 &&',
    test: variants('keeps its variants after the approval, but not its name'),
  },
  {
    name: 'verifier-ignores-product-limit',
    guard: 'the verifier finds a buyer with more of a product than its limit allows',
    file: 'tools/verify.mjs',
    find: 'const product = this.products.get(itemId);',
    replace: 'const product = undefined;',
    test: {
      path: 'apps/order/src/records/proof/excess.int-spec.ts',
      name: 'states the limit of a product, and the verifier finds a buyer with two of its sizes',
    },
  },
  {
    name: 'audit-ignores-product-limit',
    guard: 'the audit finds a buyer with more of a product than its limit',
    file: 'apps/order/src/records/reconcile/postgres-records.store.ts',
    find: 'HAVING sum(c.units) > s.product_limit',
    replace: 'HAVING false',
    test: {
      path: 'apps/order/src/records/reconcile/audit-sale.int-spec.ts',
      name: 'a buyer with more of a product than its limit allows',
    },
  },
];

import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const orders = 'apps/order/src/payment/closing/refund/shipping.int-spec.ts';
const terms = 'apps/promotion/src/sale/draft/shipping.spec.ts';

/** Mutants of shipping fees and countries. */
export const shippingMutants: readonly Mutant[] = [
  {
    name: 'fee-for-vouchers',
    guard: 'only orders with goods pay for shipping',
    file: 'libs/contracts/src/shipping.ts',
    find: '!shipping || !hasGoods(lines)',
    replace: '!shipping',
    test: { path: orders, name: 'is charged once' },
  },
  {
    name: 'fee-refunded-twice',
    guard: 'a shipping fee is refunded once',
    file: 'apps/order/src/payment/closing/refund/refund-shares.ts',
    find: 'if (earlier.hasShipping)',
    replace: 'if (earlier.hasShipping && fee < 0)',
    test: { path: orders, name: 'is refunded only once' },
  },
  {
    name: 'fee-refund-ends-a-gift',
    guard: 'a buyer of free goods still gets them after a refund of the fee',
    file: 'apps/order/src/purchase/order/lines.sql.ts',
    find: ' OR r.shipping IS NOT NULL',
    replace: '',
    test: { path: orders, name: 'only if no unit is left' },
  },
  {
    name: 'audit-ignores-fees',
    guard: 'the audit finds a fee that is not that of the terms',
    file: 'apps/order/src/records/reconcile/charge-faults.ts',
    find: 'group[kind] !== due[kind]',
    replace: 'group[kind] === undefined',
    test: { path: orders, name: 'is broken in the audit' },
  },
  {
    name: 'verifier-ignores-fees',
    guard: 'the verifier rejects a fee that is not that of the terms',
    file: 'tools/verify.mjs',
    find: 'if (shipping !== fee)',
    replace: 'if (false)',
    test: { path: orders, name: 'a wrong fee' },
  },
  {
    name: 'fee-in-another-currency',
    guard: 'the fee has the currency of the items',
    file: 'apps/promotion/src/sale/judge/sale-faults.ts',
    find: 'items?.[0]?.price.currency ?? shipping.fee.currency',
    replace: 'shipping.fee.currency',
    test: { path: terms, name: 'are refused at' },
  },
  {
    name: 'fee-at-pickup',
    guard: 'buyers who collect their goods pay no shipping',
    file: 'apps/promotion/src/sale/judge/sale-faults.ts',
    find: "if (payment === 'at-pickup') return [fieldError('/shipping'",
    replace: "if (payment === 'online') return [fieldError('/shipping'",
    test: { path: terms, name: 'are refused at' },
  },
  {
    name: 'address-in-any-country',
    guard: 'goods go only to the countries of their sale',
    file: 'apps/gateway/src/order/recipient.controller.ts',
    find: 'served.includes(country)',
    replace: 'served.length > 0',
    test: { path: 'apps/gateway/src/order/recipient.controller.spec.ts', name: 'that the sale does not serve' },
  },
  {
    name: 'form-keeps-an-unserved-country',
    guard: 'the form does not send a remembered address to a country that is not served',
    file: 'apps/storefront/src/recipient/use-recipient.ts',
    find: "isServed(country) ? country : ''",
    replace: "isServed(country) ? country : (served?.[0] ?? '')",
    test: { path: 'test/browser/storefront/shipping.int-spec.ts', name: 'offers only its countries' },
  },
  {
    name: 'defaults-skip-the-rules-of-sales',
    guard: "a shop's default shipping passes the rules of a sale's",
    file: 'apps/promotion/src/shop/sale-defaults-input.ts',
    find: 'faults.length > 0',
    replace: 'false',
    test: { path: 'apps/promotion/src/shop/shop.int-spec.ts', name: 'refuses defaults with' },
  },
];

import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const inTax = (name: string) => ({
  file: 'libs/contracts/src/tax.ts',
  test: { path: 'libs/contracts/src/tax.spec.ts', name },
});
const inOrders = (name: string) => ({ path: 'apps/order/src/purchase/country/order-country.int-spec.ts', name });
const e2e = (name: string) => ({ path: 'test/e2e/tax.e2e-spec.ts', name });

/** Mutants of tax and receipts. */
export const taxMutants: readonly Mutant[] = [
  {
    name: 'tax-loses-cents',
    guard: 'the cents that a division leaves go to some rate',
    find: '.slice(0, amount - sum(shares))',
    replace: '.slice(0, 0)',
    ...inTax('for any basket'),
  },
  {
    name: 'tax-below-zero',
    guard: 'a refund takes from a rate only what it still has',
    find: 'Math.min(share, kept[at]!)',
    replace: 'Math.min(share, charged[at]!)',
    ...inTax('for any basket'),
  },
  {
    name: 'tax-refunds-surplus',
    guard: 'a returned surplus lowers no tax',
    find: 'refund.amount - ofSurplus',
    replace: 'refund.amount',
    ...inTax('a returned surplus lowers nothing'),
  },
  {
    name: 'tax-of-fee-follows-vouchers',
    guard: 'the fee follows only the goods that it carries',
    find: "items[at]!.kind === 'goods'",
    replace: "items[at]!.kind !== ''",
    ...inTax('but no voucher'),
  },
  {
    name: 'tax-of-voucher-by-country',
    guard: 'no country changes the rate of a voucher',
    find: "kind === 'goods' ? country : null",
    replace: "kind === '' ? null : country",
    ...inTax('but not that of a voucher'),
  },
  {
    name: 'tax-of-old-fee-changes',
    guard: 'a fee that had no rate on a receipt gets none',
    file: 'apps/order/src/purchase/money/order-tax.ts',
    find: 'sale.chargesFollowGoods ?',
    replace: 'sale.hasTaxedItems ?',
    test: inOrders('that was armed by an earlier release'),
  },
  {
    name: 'address-without-its-country',
    guard: 'an address that decides the tax is stored only if the order service has its country',
    file: 'apps/fulfilment/src/recipient/recipient.controller.ts',
    find: 'if (isTaxedByCountry)',
    replace: 'if (isTaxedByCountry === false)',
    test: { path: 'apps/fulfilment/src/recipient/recipient.int-spec.ts', name: 'its country decides the tax' },
  },
  {
    name: 'paid-order-cancelled-with-code',
    guard: 'a buyer who has a voucher code cannot cancel the order',
    file: 'libs/contracts/src/shipping.ts',
    find: ' && !issued',
    replace: '',
    test: { path: 'libs/contracts/src/shipping.spec.ts', name: 'when its buyer has a code' },
  },
  {
    name: 'paid-order-cancelled-after-shipping',
    guard: 'a buyer cannot cancel an order of which a part has left',
    file: 'libs/contracts/src/shipping.ts',
    find: 'out === 0',
    replace: 'out >= 0',
    test: inOrders('is refused'),
  },
  {
    name: 'paid-order-cancelled-by-anybody',
    guard: 'only its buyer cancels a paid order',
    file: 'apps/order/src/payment/closing/cancel/cancel-paid.controller.ts',
    find: 'this.orders.find(rid, accountId)',
    replace: 'this.orders.find(rid)',
    test: inOrders('is refused'),
  },
  {
    name: 'paid-order-cancelled-with-address',
    guard: 'a paid order that has an address cannot be cancelled',
    file: 'apps/gateway/src/order/order.controller.ts',
    find: 'stored.recipient === null',
    replace: 'stored.recipient !== undefined',
    test: { path: 'apps/gateway/src/order/recipient.controller.spec.ts', name: 'a buyer who has paid' },
  },
  {
    name: 'tax-rate-from-fraction',
    guard: "a spreadsheet's 0.19 does not become a rate of 0.19 %",
    file: 'apps/console/src/spreadsheet/tax-rate.ts',
    find: 'rate <= 100 && !isUnclear',
    replace: 'rate <= 100 || isUnclear',
    test: { path: 'apps/console/src/spreadsheet/tax-rate.spec.ts', name: 'reads a tax rate' },
  },
  {
    name: 'tax-rate-changes',
    guard: 'a rate cannot change after the order service has copied it',
    file: 'libs/contracts/src/terms/sale-terms.ts',
    find: 'itemTerm(kind.taxRate, beforeArming',
    replace: 'itemTerm(kind.taxRate, consented',
    test: e2e('a rate cannot change'),
  },
  {
    name: 'receipt-for-anybody',
    guard: 'only its buyer gets the receipt of an order',
    file: 'apps/order/src/records/documents/describe-orders.controller.ts',
    find: 'order?.accountId !== accountId',
    replace: '!order || !accountId',
    test: e2e('only the buyer of a paid order'),
  },
];

import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const inTax = (name: string) => ({
  file: 'libs/contracts/src/tax.ts',
  test: { path: 'libs/contracts/src/tax.spec.ts', name },
});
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
    guard: 'the surplus of a late payment is no refund of the order',
    find: 'Math.max(0, refund.amount - surplusLeft)',
    replace: 'refund.amount',
    ...inTax('a late surplus lowers nothing'),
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

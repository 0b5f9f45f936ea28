import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Mutants of the console's words. */
export const wordingMutants: readonly Mutant[] = [
  {
    name: 'refund-reason-as-code',
    guard: "merchants read the reason of the platform's refund in words",
    file: 'apps/console/src/orders/story.texts.ts',
    find: 'refundReasonText(reason, language)',
    replace: 'refundReasonText(reason, language) && reason',
    test: { path: 'apps/console/src/orders/story.spec.ts', name: 'has its reason in words' },
  },
  {
    name: 'no-limit-passes',
    guard: 'a sale without any purchase limit gets a warning',
    file: 'apps/promotion/src/sale/preflight/limit-check.ts',
    find: "? null : 'no-purchase-limit'",
    replace: '? null : null',
    test: {
      path: 'apps/promotion/src/sale/preflight/preflight.spec.ts',
      name: 'warns of a race without any purchase limit',
    },
  },
  {
    name: 'merchants-warned-of-alerts',
    guard: 'only operators get the check of alerts',
    file: 'apps/promotion/src/sale/preflight/preflight.ts',
    find: "hasRight(actor, 'operate')",
    replace: "hasRight(actor, 'operate') || actor",
    test: { path: 'apps/promotion/src/sale/preflight/alerts-row.spec.ts', name: 'only operators get the row' },
  },
  {
    name: 'params-show-addresses',
    guard: "the parameters of an error show no buyer's address",
    file: 'apps/gateway/src/openapi/hide-personal-data.ts',
    find: "field === 'params' ? field : name",
    replace: 'name',
    test: { path: 'apps/gateway/src/openapi/hide-personal-data.spec.ts', name: 'get none in a refusal' },
  },
];

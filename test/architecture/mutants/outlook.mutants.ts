import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Mutants of what tells staff about missing codes, failed refunds and waiting changes. */
export const outlookMutants: readonly Mutant[] = [
  {
    name: 'shortages-of-other-merchants',
    guard: 'merchants learn only about the codes of their own sales',
    file: 'apps/promotion/src/sale/preflight/code-shortage.controller.ts',
    find: 'seesAllSales(actor) ? null : merchantOf(actor)',
    replace: 'null',
    test: { path: 'test/e2e/codes.e2e-spec.ts', name: 'a code imported for two items is sold only once' },
  },
  {
    name: 'change-of-ended-sale-waits',
    guard: 'the change of a sale that is over waits for nobody',
    file: 'apps/promotion/src/sale/sale.store.ts',
    find: 'proposal IS NOT NULL AND ${isRunningSql}',
    replace: 'proposal IS NOT NULL',
    test: {
      path: 'apps/promotion/src/sale/change/change-rules.int-spec.ts',
      name: 'has a filter for those whose change waits',
    },
  },
];

import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const products = (name: string) => ({ path: 'apps/console/src/sales/products/variant-rows.spec.ts', name });

/** Mutants of the editor of products, and of the preview of a draft. */
export const firstVisitMutants: readonly Mutant[] = [
  {
    name: 'variant-copies-units',
    guard: 'a new variant has no units until the merchant types them',
    file: 'apps/console/src/sales/products/variant-rows.ts',
    find: "skuId: '', quota: ''",
    replace: "skuId: ''",
    test: products('does not guess the units of a new variant'),
  },
  {
    name: 'typed-product-left-out',
    guard: 'a typed product without a name is a fault',
    file: 'apps/console/src/spreadsheet/products/check.ts',
    find: 'row.isShifted || row.card !== undefined',
    replace: 'row.isShifted',
    test: products('is a fault without a name, and is not left out'),
  },
  {
    name: 'draft-preview-connects',
    guard: 'the preview of a draft can send no request',
    file: 'apps/gateway/src/pages/page-files.ts',
    find: `"connect-src 'none'"`,
    replace: `"connect-src 'self'"`,
    test: {
      path: 'apps/gateway/src/pages/page-files.spec.ts',
      name: 'include a preview that only the console can frame, and that can send no request',
    },
  },
];

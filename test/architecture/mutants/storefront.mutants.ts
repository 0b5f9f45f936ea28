import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const products = 'apps/storefront/src/sale/product/products.ts';
const path = 'apps/storefront/src/sale/product/products.spec.ts';

/** What the storefront says about a product. */
export const storefrontMutants: readonly Mutant[] = [
  {
    name: 'discount-rounded-up',
    guard: 'the page never shows a larger discount than the buyer gets',
    file: products,
    find: 'Math.floor(',
    replace: 'Math.round(',
    test: { path, name: 'the discount is never more than the truth' },
  },
  {
    name: 'picture-of-another-colour',
    guard: 'a variant without pictures shows those of its colour',
    file: products,
    find: '1 / (options.get(name)?.size ?? 1)',
    replace: '1',
    test: { path, name: 'shows those of its colour, not those of its size' },
  },
  {
    name: 'plain-items-are-one-product',
    guard: 'items without a product are not taken for variants of one',
    file: products,
    find: 'product !== undefined && ',
    replace: '',
    test: { path, name: 'only a sale of one product is a product page' },
  },
];

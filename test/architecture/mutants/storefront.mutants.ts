import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const products = 'apps/storefront/src/sale/product/products.ts';
const path = 'apps/storefront/src/sale/product/products.spec.ts';
const firstScreen = 'test/browser/storefront/first-screen.int-spec.ts';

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
  {
    name: 'size-picked-beforehand',
    guard: 'no size is picked until the buyer picks one',
    file: 'apps/storefront/src/sale/product/use-variant.ts',
    find: 'name === swatchOption || ',
    replace: 'name !== undefined || ',
    test: { path: firstScreen, name: 'has no size until the buyer picks one' },
  },
  {
    name: 'second-size-added',
    guard: 'another size replaces the one that a waiting buyer has asked for',
    file: 'apps/storefront/src/sale/choice.ts',
    find: '!item || !ofSameProduct(item, sale)(one)',
    replace: '!item || one.itemId !== itemId',
    test: { path: firstScreen, name: 'replaces the size that a buyer has asked for' },
  },
  {
    name: 'shop-colour-unreadable',
    guard: "a shop's colour has enough contrast as text",
    file: 'apps/storefront/src/look/shop-look.ts',
    find: 'text: visible(accentColor, textContrastMin)',
    replace: 'text: accentColor',
    test: { path: 'apps/storefront/src/look/shop-look.spec.ts', name: 'can be read as text and on a button' },
  },
];

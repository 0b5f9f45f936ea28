import type { SaleItem } from './types.js';

/** The items that make up one product. An item without variants is a product of its own. */
export type Variants = [SaleItem, ...SaleItem[]];

/** Groups a sale's items into products, in the order of their first items. */
export function productsOf(items: readonly SaleItem[]): Variants[] {
  const products = new Map<string | SaleItem, Variants>();
  for (const item of items) {
    const known = products.get(item.product ?? item);
    if (known) known.push(item);
    else products.set(item.product ?? item, [item]);
  }
  return [...products.values()];
}

/** The name of an item's product, without the variant's options. */
export const productName = ({ product, title }: SaleItem): string => product ?? title;

/** All values of each option, in the merchant's order. */
export function optionsOf(variants: readonly Pick<SaleItem, 'options'>[]): Map<string, Set<string>> {
  const all = new Map<string, Set<string>>();
  for (const { options = [] } of variants)
    for (const { name, value } of options) all.set(name, (all.get(name) ?? new Set<string>()).add(value));
  return all;
}

/** The variants that have these values, which are keyed by option name. An option without a value allows any. */
export const variantsWith = (variants: readonly SaleItem[], values: ReadonlyMap<string, string>): SaleItem[] =>
  variants.filter(({ options = [] }) => options.every(({ name, value }) => (values.get(name) ?? value) === value));

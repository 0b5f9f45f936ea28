import { because, type Why } from '@floodgate/contracts';
import type { Sale, SaleItem } from '../sale.js';
import { named } from './item-names.js';

const lookOf = (text: string): string => text.normalize('NFKC').toLowerCase().replaceAll(/\s/g, '');

/**
 * Finds products, and values of one product's option, that differ only in letter case or spaces. Buyers would see two cards or two
 * buttons, and each product would have a limit of its own.
 */
export function similarNames(sale: Sale): Why | null {
  const spellings = new Map<string, Set<string>>();
  const found = new Map<SaleItem, { name: string; other: string }>();
  const compare = (item: SaleItem, scope: readonly string[], name: string): void => {
    const key = JSON.stringify([...scope, lookOf(name)]);
    const known = spellings.get(key) ?? new Set();
    const [other] = known;
    if (other !== undefined && !known.has(name)) found.set(item, { name, other });
    spellings.set(key, known.add(name));
  };
  for (const item of sale.items) {
    const product = item.product ?? item.title;
    compare(item, [], product);
    for (const { name, value } of item.options ?? []) compare(item, [product, name], value);
  }
  const items = named(sale, [...found.keys()], (item) => found.get(item)!);
  return items && because('names-similar', items);
}

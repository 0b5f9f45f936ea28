import type { Schemas } from '@floodgate/client';

type Item = Schemas['SaleItemInput'];

/** Whether two values are the same for the API, where absent and null are equal. */
const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a ?? null) === JSON.stringify(b ?? null);

/**
 * Applies what one person has changed in a list of items to the list that another person has saved meanwhile. If both have changed the same
 * field of an item, the first person's value wins.
 */
export function mergeItems(before: readonly Item[], mine: readonly Item[], theirs: readonly Item[]): Item[] {
  const [old, own] = [before, mine].map((items) => new Map(items.map((item) => [item.skuId, item])));
  const merged = theirs.flatMap((item) => {
    const known = old!.get(item.skuId);
    const changed = own!.get(item.skuId);
    if (!changed) return known ? [] : [item]; // Removed by this person, or added by the other one.
    const fields = Object.entries(changed).filter(([name, value]) => !isSame(value, known?.[name as keyof Item]));
    return { ...item, ...Object.fromEntries(fields) };
  });
  const kept = new Set(theirs.map(({ skuId }) => skuId));
  return [...merged, ...mine.filter(({ skuId }) => !kept.has(skuId) && !old!.has(skuId))];
}

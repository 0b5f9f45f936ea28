/*
 * A sale and its copies with the remaining stock, including copies of those, sell from one stock. The first sale is its source. Each copy
 * takes its units out when it is armed, and every sale puts back what it has left once it can no longer sell.
 */
import type { Wave } from '@floodgate/contracts';
import type { Sale, SaleItem } from '../sale.js';

export type UnitsBySku = ReadonlyMap<string, number>;

/** The sales that have units of one stock, or had them. */
export interface StockHolders {
  /** Absent if it was deleted or purged, so that its figures are unknown. */
  source: Sale | undefined;
  /** The copies that have taken their units. */
  takers: Sale[];
}

export const allHolders = ({ source, takers }: StockHolders): Sale[] => (source ? [source, ...takers] : takers);

/** Makes a new draft sell from the original's stock. Its quotas must be what the original has left. */
export const sharingStock = (draft: Sale, original: Sale): Sale => ({
  ...draft,
  stockOf: original.stockOf ?? original.id,
  remainingStock: draft.items.map(({ skuId, quota }) => ({ skuId, left: quota })),
});

/**
 * What the source has put back. If its figures are unknown, the most that a copy has seen of them counts.
 * @param returned what each sale puts back, by its ID
 * @param assumed stands in until a copy has seen any
 */
export function leftOfSource(
  { source, takers }: StockHolders,
  returned: ReadonlyMap<string, UnitsBySku>,
  assumed: UnitsBySku,
): UnitsBySku {
  if (source) return returned.get(source.id) ?? new Map();
  if (takers.length === 0) return assumed;
  const seen = takers.flatMap(({ takenStock }) => takenStock ?? []).toSorted((a, b) => a.sourceLeft - b.sourceLeft);
  return new Map(seen.map(({ skuId, sourceLeft }) => [skuId, sourceLeft]));
}

/** The units of a stock that no sale offers, holds or has sold. It takes the parameters of {@link leftOfSource}. */
export function freeUnits(
  holders: StockHolders,
  returned: ReadonlyMap<string, UnitsBySku>,
  assumed: UnitsBySku,
): UnitsBySku {
  const free = new Map(leftOfSource(holders, returned, assumed));
  const add = (skuId: string, units: number) => free.set(skuId, (free.get(skuId) ?? 0) + units);
  for (const { id, takenStock } of holders.takers) {
    for (const { skuId, units } of takenStock ?? []) add(skuId, -units);
    for (const [skuId, units] of returned.get(id) ?? []) add(skuId, units);
  }
  return new Map([...free].map(([skuId, units]) => [skuId, Math.max(0, units)]));
}

/**
 * Cuts a copy's item down to the free units. Units that the merchant has added to the copy are hers to sell, and those that she has taken
 * off are not deducted twice.
 */
export function withoutSold(item: SaleItem, leftThen = 0, free = 0): SaleItem {
  const sold = Math.min(item.quota, leftThen) - free;
  if (sold <= 0) return item;
  const quota = item.quota - sold;
  return { ...item, quota, waves: item.waves && firstUnitsOf(item.waves, quota) };
}

function firstUnitsOf(waves: readonly Wave[], quota: number): Wave[] | undefined {
  const kept: Wave[] = [];
  let rest = quota;
  for (const wave of waves) {
    if (rest > 0) kept.push({ ...wave, units: Math.min(rest, wave.units) });
    rest -= wave.units;
  }
  return kept.length > 0 ? kept : undefined;
}

import type { Sale } from '@floodgate/client';
import { useMemo, useRef } from 'preact/hooks';

/** The lowest price that this page has shown for each item, by the item's id. */
export function useLowestPrices(sale: Sale): ReadonlyMap<string, number> {
  const lowest = useRef(new Map<string, number>()).current;
  return useMemo(() => {
    for (const { id, price } of sale.items) lowest.set(id, Math.min(lowest.get(id) ?? Infinity, price.amount));
    return lowest;
  }, [sale]);
}

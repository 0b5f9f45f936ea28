import { tabStorage } from '@floodgate/pages';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { SeenItems } from './use-order-facts.js';

/** After a longer time at the payment provider, the shop may have changed the order. */
const validMs = 15 * 60_000;

const keyOf = (orderId: string): string => `floodgate paying ${orderId}`;

/**
 * The items as this tab showed them when it went to the payment provider. Null if the page is not the first one after that. A page
 * that has them need not read the order, which matters because all winners of an opening return within minutes.
 */
export function useReturn(orderId: string): SeenItems | null {
  const [seenItems] = useState(() => {
    const text = tabStorage.getItem(keyOf(orderId));
    tabStorage.removeItem(keyOf(orderId));
    const left = JSON.parse(text ?? 'null') as { atMs: number; seenItems: SeenItems } | null;
    return left && Date.now() - left.atMs < validMs ? left.seenItems : null;
  });
  return seenItems;
}

/** Keeps the items for the return while the payment starts. */
export function useDeparture(orderId: string, isPaying: boolean, seenItems: SeenItems): void {
  useLayoutEffect(() => {
    if (isPaying) tabStorage.setItem(keyOf(orderId), JSON.stringify({ atMs: Date.now(), seenItems }));
  }, [isPaying]);
}

import type { EntryOptions, ReservationItem, SaleView } from '@floodgate/client';
import { deviceStorage, readJson, tabStorage, writeJson } from '@floodgate/pages';
import { withoutProductOf } from '../choice.js';
import { sidePurchase } from './side-purchase.js';

type Items = readonly ReservationItem[];

/** Holds "Only if I can get everything" until the entry has it. It is on the device, because a login link opens a new tab. */
export const everythingKey = ({ sale }: SaleView): string => `floodgate everything ${sale!.id}`;

/** Holds a `SideOrder` until its order exists, so that the entry gets its update even after a reload. */
export const sideOrderKey = ({ sale }: SaleView): string => `floodgate side order ${sale!.id}`;

export interface SideOrder {
  items: Items;
  /** The IDs of the buyer's earlier reservations. */
  earlier: string[];
}

/** What the order of these items must include. A change of the cart keeps the entry's terms. */
export function termsOf(items: Items, view: SaleView): { allowPartial: boolean; essentialItemIds: string[] } {
  const choice = readJson<boolean>(deviceStorage, everythingKey(view));
  const entry = choice === null && view.wanted?.[1] ? view.entry : null;
  // Only other clients and earlier versions of this page name essential items.
  const named = entry?.items.filter(({ itemId }) => entry.essentialItemIds?.includes(itemId)) ?? [];
  return {
    allowPartial: !items[1] || (entry?.allowPartial ?? !choice),
    essentialItemIds: items
      .map(({ itemId }) => itemId)
      .filter((id) => withoutProductOf(id, named, view.sale!).length < named.length),
  };
}

/** Decides how these items are requested. Call it just before they are sent. */
export function entryOptionsFor(items: Items, view: SaleView): EntryOptions {
  const keepsEntry = sidePurchase(items, view) === 'beside';
  const { allowPartial, essentialItemIds } = termsOf(items, view);
  const order: SideOrder = { items, earlier: view.reservations.map(({ id }) => id) };
  writeJson(tabStorage, sideOrderKey(view), keepsEntry ? order : null);
  return { keepsEntry, allowPartial, ...(essentialItemIds[0] && { essentialItemIds }) };
}

import { laterWaves, unitsOfWaves, type SaleDocument } from '@floodgate/contracts';
import type { LaneSnapshot } from '../sale-cache/lane-snapshot.js';
import { stockOf } from './public-sale.js';

export type Item = SaleDocument['items'][number];

/** A sale that has not ended, with its stock at one moment. */
export interface Supply {
  document: SaleDocument;
  lanes: readonly LaneSnapshot[];
  nowMs: number;
}

/** Whether an item may be advertised. One without units of its own may still get leftovers. */
export const isOffered = (item: Item, { leftoversFrom }: SaleDocument): boolean =>
  !item.pulled && (item.quota > 0 || leftoversFrom !== undefined);

/** Whether the gateway has the stock of every lane. */
const isKnown = ({ document, lanes }: Supply): boolean =>
  lanes.length >= document.lanes && lanes.every(({ items }) => items.size >= document.items.length);

/** Whether an item has sold out, and no more units are coming. */
export function isGone(item: Item, supply: Supply): boolean {
  if (supply.nowMs < supply.document.opensAtMs || !isKnown(supply)) return false;
  const { remaining, nextUnitsAt } = stockOf(item, supply.lanes, supply);
  return remaining === 0 && nextUnitsAt === undefined;
}

/** The share of these items' units that is sold or reserved. Null if it is unknown, or the shop hides its stock. */
export function percentSold(items: readonly Item[], supply: Supply): number | null {
  if (supply.document.shop?.stockCounts === 'hidden') return null;
  if (supply.nowMs < supply.document.opensAtMs) return 0;
  if (!isKnown(supply)) return null;
  let quota = 0;
  let unsold = 0;
  for (const item of items) {
    const unreleased = unitsOfWaves(laterWaves(item.waves).slice(item.wavesAddedAtMs?.length ?? 0));
    quota += item.quota;
    // A restock can reach the lanes before its quota reaches the catalogue.
    unsold += Math.min(item.quota, stockOf(item, supply.lanes, supply).remaining + unreleased);
  }
  return quota === 0 ? 0 : Math.floor((100 * (quota - unsold)) / quota);
}

export const pricesOf = ({ price, listPrice }: Item, { currency }: SaleDocument) => ({
  price: { amount: price, currency },
  listPrice: listPrice === null ? null : { amount: listPrice, currency },
});

/** When the first of these sales next opens or closes. Infinity if none will. */
export const nextChangeMs = (sales: readonly SaleDocument[], nowMs: number): number =>
  sales.reduce((first, sale) => Math.min(first, nowMs < sale.opensAtMs ? sale.opensAtMs : sale.closesAtMs), Infinity);

import type { ShopTerms } from '@floodgate/contracts';

/*
 * The versions of prices and terms, from which a new order takes its own. They are read with the locked items and with the sale, so they
 * cost a purchase no statement.
 */

export interface PriceVersion {
  /** When this service learned of the price. */
  knownMs: number;
  fromMs: number;
  price: number;
}

export interface TermsVersion {
  fromMs: number;
  terms: ShopTerms | null;
}

const msSql = (time: string): string => `extract(epoch FROM ${time}) * 1000`;

/** The versions of an item's price, oldest first. Null: it has never changed. */
export const priceHistorySql = (saleId: string, itemId: string): string => `(
  SELECT json_agg(json_build_object('knownMs', ${msSql('p.known_at')}, 'fromMs', ${msSql('p.from_at')}, 'price',
      p.price) ORDER BY p.version)
  FROM offer_price p WHERE p.sale_id = ${saleId} AND p.item_id = ${itemId})`;

/** The versions of the shop's terms that buyers of the row `sale` can have seen, oldest first. Null: there are none. */
export const termsHistorySql = `(
  SELECT json_agg(json_build_object('fromMs', ${msSql('t.from_at')}, 'terms', t.terms) ORDER BY t.from_at)
  FROM offer_terms t WHERE t.merchant_id = sale.merchant_id AND t.from_at >= coalesce(
    (SELECT max(from_at) FROM offer_terms WHERE merchant_id = sale.merchant_id
       AND from_at <= least(to_timestamp(sale.opens_at_ms / 1000.0), (SELECT created_at FROM queue WHERE sale_id = sale.sale_id))), '-infinity'))`;

/** The price that applied at `atMs`, for an order that is made at `nowMs`. It must have the same rule as `unitPriceSql`. */
export function priceAt(
  item: { price: number; priceHistory: readonly PriceVersion[] | null },
  atMs: number,
  nowMs: number,
): number {
  return item.priceHistory?.findLast(({ knownMs, fromMs }) => knownMs <= nowMs && fromMs <= atMs)?.price ?? item.price;
}

/** `atMs`, and the last moment before each earlier change of these prices, newest first. */
export function timesOfPrices(histories: readonly (readonly PriceVersion[] | null)[], atMs: number): number[] {
  const changes = histories.flatMap((history) => history ?? []).filter(({ fromMs }) => fromMs > 0 && fromMs <= atMs);
  return [atMs, ...changes.map(({ fromMs }) => fromMs - 1).sort((a, b) => b - a)];
}

export const termsAt = (history: readonly TermsVersion[] | null, atMs: number): ShopTerms | null =>
  history?.findLast(({ fromMs }) => fromMs <= atMs)?.terms ?? null;

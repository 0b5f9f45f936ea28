import type { Client } from './client.js';
import type { Result } from './http/refusal.js';
import type { Schemas } from './types.js';

export interface ChannelOptions {
  /** How many products to return per session: 0 to 12, 4 by default. */
  products?: number;
  /** How many upcoming sessions to return: 0 to 10, 3 by default. */
  next?: number;
  /** Sends the buyer's token, so that private sessions of their audiences count too. Caches can't share that request. */
  asBuyer?: boolean;
}

/** An activity's current and next sessions with their first products, in one cacheable request. */
export function getChannel(
  client: Client,
  activityId: string,
  { products, next, asBuyer = false }: ChannelOptions = {},
): Promise<Result<Schemas['ActivityChannel']>> {
  const query = new URLSearchParams({
    ...(products === undefined ? {} : { products: String(products) }),
    ...(next === undefined ? {} : { next: String(next) }),
  }).toString();
  return client.request(`/v1/activities/${encodeURIComponent(activityId)}${query && `?${query}`}`, {
    anonymous: !asBuyer,
  });
}

/**
 * The current and next sale prices of up to 100 products, in the order of `skuIds`.
 * @param merchantId the merchant's public ID
 */
export async function getPrices(
  client: Client,
  merchantId: string,
  skuIds: readonly string[],
): Promise<Result<Schemas['PriceList']>> {
  // The gateway splits a parameter at its commas unless it is repeated.
  const sent = skuIds.length === 1 && skuIds[0]!.includes(',') ? [...skuIds, ...skuIds] : skuIds;
  const query = new URLSearchParams([['merchantId', merchantId], ...sent.map((skuId) => ['skuIds', skuId])]);
  const prices = await client.request<Schemas['PriceList']>(`/v1/prices?${query.toString()}`, { anonymous: true });
  return prices.ok ? { ...prices, value: { items: prices.value.items.slice(0, skuIds.length) } } : prices;
}

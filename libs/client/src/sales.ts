import type { Client } from './client.js';
import type { Result } from './http/refusal.js';
import { perClient } from './per-client.js';
import type { Page, Sale, SaleSummary, Schemas } from './types.js';

/**
 * Upcoming sales, open ones, and those that ended within a day, without items, by opening time.
 * @param cursor `nextCursor` of the page before
 */
export function listSales(
  client: Client,
  cursor?: string | null,
  { merchantId, activityId, limit }: { merchantId?: string | undefined; activityId?: string; limit?: number } = {},
): Promise<Result<Page<SaleSummary>>> {
  const query = new URLSearchParams({
    ...(cursor ? { cursor } : {}),
    ...(merchantId ? { merchantId } : {}),
    ...(activityId ? { activityId } : {}),
    ...(limit ? { limit: String(limit) } : {}),
  }).toString();
  return client.request(`/v1/sales${query && `?${query}`}`);
}

/** Enters an invitation code. Then the account can buy in a sale that refused it with `NOT_ELIGIBLE`. */
export const enterCode = (client: Client, saleId: string, code: string): Promise<Result<{ saleId: string }>> =>
  client.request(`/v1/sales/${encodeURIComponent(saleId)}/audience`, { method: 'POST', body: { code } });

const descriptionsOf = perClient(() => new Map<string, { ok: true; value: Schemas['SaleDescription'] }>());

const shownOf = perClient(() => new Map<string, Sale & { lookAgainMs?: number }>());

/** The sale that {@link getSale} has returned last. */
export const lastSale = (client: Client, id: string): Sale | undefined => shownOf(client).get(id);

/** The least pause between two polls of a sale's page, as the gateway has named it last. 0 if it has named none. */
export const lookAgainMsOf = (client: Client, saleId: string): number => shownOf(client).get(saleId)?.lookAgainMs ?? 0;

/**
 * A sale with the remaining units of each item. The first call takes two requests. Later ones read only the stock, until that names
 * another revision of the description.
 */
export async function getSale(client: Client, id: string): Promise<Result<Sale & { lookAgainMs?: number }>> {
  const path = `/v1/sales/${encodeURIComponent(id)}`;
  const describe = (query = '') =>
    client.request<Schemas['SaleDescription']>(`${path}/description${query}`, { anonymous: true });
  const [cached, stock] = await Promise.all([
    descriptionsOf(client).get(id) ?? describe(),
    client.request<Schemas['SaleStock']>(`${path}/stock`, { anonymous: true }),
  ]);
  if (!cached.ok) return cached;
  if (!stock.ok) return stock;
  const { id: _id, revision, items: stockItems, ...current } = stock.value;
  // The merchant has changed the sale since the description was cached.
  const description = revision === cached.value.revision ? cached : await describe(`?revision=${revision}`);
  if (!description.ok) return description;
  if (revision) descriptionsOf(client).set(id, description);
  const units = new Map(stockItems.map((item) => [item.id, item]));
  const awaitsLeftovers = !!description.value.leftoversFrom && ['APPROVED', 'ARMED'].includes(current.state);
  const items = description.value.items.map((item) => {
    const { id: _, ...left } = units.get(item.id) ?? { id: item.id, remaining: 0, unpaid: 0 };
    return { ...item, ...left, soldOut: left.remaining === 0 && (!awaitsLeftovers || 'pulled' in left) };
  });
  const asOf = new Date(client.clock.now()).toISOString();
  // The stock has the current state and times, which may have changed since the description was cached.
  const value = {
    ...description.value,
    ...current,
    items,
    asOf,
  };
  shownOf(client).set(id, value);
  return { ok: true, value };
}

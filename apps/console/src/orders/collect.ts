import type { Result } from '@floodgate/client';
import type { QueryOf } from '@floodgate/contracts/api';
import { call } from '../frame/api.js';
import type { Filters } from './filter-query.js';
import type { Order } from './order.js';

/** The most orders that one action of the page works on. Larger ones belong into a file. */
export const collectedMax = 10_000;
/** Requests at the same time for single orders. */
const parallel = 8;

/** All matching orders except the unpaid ones, page by page. @param onProgress is called with the number so far */
export async function collect(
  filters: Filters,
  onProgress: (count: number) => void,
  max = collectedMax,
): Promise<Result<Order[]>> {
  const orders: Order[] = [];
  for (let cursor: string | null = ''; cursor !== null && orders.length < max;) {
    const query: QueryOf<'listSoldOrders'> = { ...filters, unpaid: false, limit: 100, cursor: cursor || undefined };
    const response = await call('listSoldOrders', { query });
    if (!response.ok) return response;
    orders.push(...response.value.items);
    onProgress(orders.length);
    cursor = response.value.nextCursor;
  }
  return { ok: true, value: orders.slice(0, max) };
}

/** Orders by their numbers, in this sequence. */
export async function ordersOf(ids: readonly string[]): Promise<Result<Order[]>> {
  const orders: Order[] = [];
  for (let at = 0; at < ids.length; at += parallel) {
    const some = await Promise.all(ids.slice(at, at + parallel).map((id) => call('getStaffOrder', { path: { id } })));
    for (const response of some) {
      if (!response.ok) return response;
      orders.push(response.value);
    }
  }
  return { ok: true, value: orders };
}

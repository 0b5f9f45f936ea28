import { totalOf } from '../reserve/total.js';
import type { ReservationItem, Schemas } from '../types.js';
import { invalid, refuse, type Reply } from './reply.js';
import type { ScriptedSale } from './scripted-sale.js';

type Wanted = Pick<Schemas['QueueEntryRequest'], 'items' | 'maxTotal'>;

export function refuseIfClosed({ sale, stock: { state } }: ScriptedSale): Reply | null {
  if (state === 'ARMED') return refuse('SALE_NOT_OPEN', { opensAt: sale.opensAt });
  return state === 'OPEN' ? null : refuse(state === 'PAUSED' ? 'SALE_PAUSED' : 'SALE_ENDED');
}

/** The checks that reservations and queue entries share. */
export function refuseIfNotAllowed(drop: ScriptedSale, { items, maxTotal }: Wanted): Reply | null {
  const isValid = Array.isArray(items) && items.every(({ quantity }) => Number.isInteger(quantity) && quantity > 0);
  if (!isValid || items.length === 0) return invalid('/items', 'must list items with a quantity of at least 1');
  const total = totalOf(drop.sale, items);
  if (!total) return refuse('ITEM_NOT_FOUND');
  if (maxTotal && total.amount > maxTotal.amount) return refuse('PRICE_CHANGED', { total, maxTotal });
  return refuseIfOverLimit(drop, items);
}

export function refuseIfTaken(drop: ScriptedSale, { items }: Wanted): Reply | null {
  for (const { itemId, quantity } of items) {
    const { remaining, unpaid } = drop.stockOf(itemId);
    if (remaining < quantity) return refuse('SOLD_OUT', { itemId, remaining, mayReturn: unpaid > 0 });
  }
  return drop.queue?.ahead ? refuse('RATE_LIMITED', { scope: 'sale', counter: 0 }) : null;
}

function refuseIfOverLimit({ sale, orders }: ScriptedSale, items: ReservationItem[]): Reply | null {
  const all = [...items, ...orders.flatMap((order) => (order.state === 'RELEASED' ? [] : order.items))];
  const exceeds = (limit: number | null | undefined, counted: { id: string }[]): boolean =>
    all.reduce((sum, { itemId, quantity }) => sum + (counted.some(({ id }) => id === itemId) ? quantity : 0), 0) >
    (limit ?? Infinity);
  for (const item of sale.items) {
    const { id: itemId, perAccount, product, productLimit } = item;
    if (exceeds(perAccount, [item])) return refuse('LIMIT_REACHED', { scope: 'item', itemId, limit: perAccount });
    const variants = product ? sale.items.filter((other) => other.product === product) : [item];
    if (exceeds(productLimit, variants))
      return refuse('LIMIT_REACHED', { scope: 'item', itemId, limit: productLimit, productLimit: true });
  }
  const limit = sale.limits.perAccount;
  return exceeds(limit, sale.items) ? refuse('LIMIT_REACHED', { scope: 'sale', limit }) : null;
}

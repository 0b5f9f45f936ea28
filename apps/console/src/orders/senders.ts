import type { Result, Schemas } from '@floodgate/client';
import { call } from '../frame/api.js';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import type { Order } from './order.js';

/** The shops that send orders, by merchant. A merchant without a profile has no entry. */
export type Senders = ReadonlyMap<string, Schemas['Shop']>;

/** Reads each shop once. Staff cannot read another merchant's profile, but each public sale carries it. */
export async function sendersOf(orders: readonly Order[], me: Me): Promise<Result<Senders>> {
  const senders = new Map<string, Schemas['Shop']>();
  for (const [merchantId, saleId] of new Map(orders.map(({ sale }) => [sale.merchantId, sale.id]))) {
    const isOwn = merchantId === me.merchantId && may(me, 'getShop');
    const found = await (isOwn ? call('getShop', {}) : shopOfSale(saleId));
    if (!found.ok && found.status !== 404) return found;
    if (found.ok && found.value) senders.set(merchantId, found.value);
  }
  return { ok: true, value: senders };
}

async function shopOfSale(saleId: string): Promise<Result<Schemas['Shop'] | undefined>> {
  const sale = await call('getSaleDescription', { path: { saleId } });
  return sale.ok ? { ok: true, value: sale.value.shop } : sale;
}

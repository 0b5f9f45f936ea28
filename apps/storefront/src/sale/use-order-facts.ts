import {
  getOrder,
  type Client,
  type MyReservation,
  type Order,
  type OrderFacts,
  type OrderRecipient,
  type Sale,
} from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import { whileVisible } from '../look/while-visible.js';

/** The shop can ship an order while the page is open. */
export const lookAtOrdersMs = 60_000;

/** The facts about a reservation. It says nothing about parcels, a hand-over or the exact cause of its end, so its order is loaded for these. */
export function useOrderFacts(reservation: MyReservation, sale: Sale, client: Client): OrderFacts {
  const { id, state, reason, version } = reservation;
  const items = sale.items.filter((item) => reservation.items.some(({ itemId }) => itemId === item.id));
  const atPickup = sale.payment === 'at-pickup';
  const awaitsGoods = (state === 'PAID' || state === 'FULFILLED') && items.some(({ kind }) => kind === 'goods');
  const hasCause = state === 'RELEASED' && (atPickup || reason !== 'payment-timeout');
  const [order, setOrder] = useState<Order | null>(null);
  useEffect(() => {
    if (!awaitsGoods && !hasCause) return;
    const load = (): void => void getOrder(client, id).then((answer) => answer.ok && setOrder(answer.value));
    load();
    return awaitsGoods ? whileVisible(load, lookAtOrdersMs) : undefined;
  }, [client, id, version, awaitsGoods, hasCause]);
  return {
    lines: items.map(({ kind }) => ({ kind, owed: 0 })),
    ...order,
    ...reservation,
    atPickup,
    saleWithdrawn: sale.state === 'WITHDRAWN',
    notes: items.map(({ deliveryNote }) => deliveryNote),
  };
}

/** Whether the buyer can and must still say who gets the order. */
export function lacksRecipient(stored: OrderRecipient | null): NonNullable<OrderFacts['lacksRecipient']> {
  if (!stored?.mayChange || stored.recipient) return false;
  return stored.asked === 'contact' ? 'contact' : stored.asked === 'address';
}

import {
  totalOf,
  type Money,
  type Client,
  type MyReservation,
  type Order,
  type OrderFacts,
  type OrderRecipient,
  type Sale,
  type SaleItem,
} from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import { lookAtOrdersMs, whileVisible } from '../../look/while-visible.js';
import { reloadOrder, useKnownOrder } from './known-orders.js';

/** The titles, pictures and prices that the buyer of a reservation saw. */
export type SeenItems = readonly {
  itemId: string;
  title: string;
  imageUrl?: string | null | undefined;
  price?: Money | undefined;
}[];

/**
 * The facts about a reservation. It says nothing about parcels, a hand-over, the exact cause of its end or the titles that its buyer saw,
 * so its order is loaded for these.
 * @param isNew the buyer has just reserved on this page, so the page has the titles, and a rush needs no further request
 * @param beforePaying the items, if the buyer is just back from the payment provider. Then nothing is packed yet
 */
export function useOrderFacts(
  reservation: MyReservation,
  sale: Sale,
  client: Client,
  isNew: boolean,
  beforePaying: SeenItems | null,
): OrderFacts & Pick<Order, 'declinable'> & { seenItems: SeenItems; refundedOf: (itemId: string) => number } {
  const { id, state, reason, version } = reservation;
  const items = sale.items.filter((item) => reservation.items.some(({ itemId }) => itemId === item.id));
  const atPickup = sale.payment === 'at-pickup';
  const awaitsGoods = (state === 'PAID' || state === 'FULFILLED') && items.some(({ kind }) => kind === 'goods');
  const hasCause = state === 'RELEASED' && (atPickup || reason !== 'payment-timeout');
  const [atClick] = useState(
    () => beforePaying ?? items.map(({ id: itemId, title, imageUrl }) => ({ itemId, title, imageUrl })),
  );
  const lacksTitles = !isNew && state !== 'QUEUED' && state !== 'RELEASED';
  const mayBeFreeWin = state === 'FULFILLED' && reservation.amount?.amount === 0 && !!sale.queue;
  const isKnown = beforePaying !== null && (state === 'ORDERED' || state === 'PAID') && !reservation.refund;
  const order = useKnownOrder(client, id);
  useEffect(() => {
    if (!awaitsGoods && !hasCause && !lacksTitles && !mayBeFreeWin) return;
    const load = (): void => void reloadOrder(client, id);
    if (!isKnown) load();
    return awaitsGoods ? whileVisible(load, lookAtOrdersMs) : undefined;
  }, [client, id, version, awaitsGoods, hasCause, lacksTitles, mayBeFreeWin, isKnown]);
  const owedOf = (itemId: string): number =>
    isKnown ? (reservation.items.find((one) => one.itemId === itemId)?.quantity ?? 0) : 0;
  // The page's prices are those of the order only if they give its total.
  const hasPrices = totalOf(sale, reservation.items)?.amount === reservation.amount?.amount;
  const priceOf = (itemId: string): Money | undefined =>
    hasPrices ? items.find((item) => item.id === itemId)?.price : undefined;
  const refundedOf = (itemId: string): number => order?.lines?.find((line) => line.itemId === itemId)?.refunded ?? 0;
  const isKept = (item: SaleItem): boolean =>
    reservation.items.some(({ itemId, quantity }) => itemId === item.id && refundedOf(itemId) < quantity);
  return {
    refundedOf,
    lines: items.map((item) => ({ kind: item.kind, owed: owedOf(item.id) })),
    ...order,
    ...reservation,
    atPickup,
    saleWithdrawn: sale.state === 'WITHDRAWN',
    // An order without a picture, such as one that an earlier release describes, gets that of the page.
    seenItems: atClick.map((item) => ({
      price: priceOf(item.itemId),
      ...item,
      ...order?.items.find(({ itemId }) => itemId === item.itemId),
    })),
    notes: items.filter(isKept).map(({ deliveryNote }) => deliveryNote),
  };
}

/** Whether the buyer can and must still say who gets the order. */
export function lacksRecipient(stored: OrderRecipient | null): NonNullable<OrderFacts['lacksRecipient']> {
  if (!stored?.mayChange || stored.recipient) return false;
  return stored.asked === 'contact' ? 'contact' : stored.asked === 'address';
}

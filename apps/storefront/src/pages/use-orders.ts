import { getOrder, listMyOrders, type Client, type Order, type Refusal } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import { lookAtOrdersMs } from '../look/while-visible.js';
import { keepOrders } from '../sale/reservation/known-orders.js';
import { orderChanges } from '../sale/sale-steps.js';
import { isFinal, pollList } from './poll-list.js';

interface Loaded {
  /** Null until the first response. */
  orders: Order[] | null;
  /** Null if there are no older orders. */
  cursor: string | null;
}

export interface MyOrders extends Loaded {
  /** Why the last request has failed. */
  refusal: Refusal | null;
  renew: () => void;
  loadMore: () => void;
}

/** Keeps the buyer's newest orders up to date, and asks again soon after a failure. @param orderId only this order */
export function useOrders(client: Client, orderId: string | undefined): MyOrders {
  const [loaded, setLoaded] = useState<Loaded>({ orders: null, cursor: null });
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const [renewals, setRenewals] = useState(0);
  const renew = (): void => setRenewals((count) => count + 1);
  useEffect(() => {
    orderChanges.addEventListener('change', renew);
    return () => orderChanges.removeEventListener('change', renew);
  }, []);
  useEffect(() => {
    return pollList(async (signal) => {
      const response = await loadOrders(client, orderId);
      if (signal.aborted) return 0;
      setRefusal(response.ok ? null : response);
      if (!response.ok) return isFinal(response) ? lookAtOrdersMs : response;
      const { items, nextCursor } = response.value;
      keepOrders(client, items);
      setLoaded(({ orders, cursor }) => ({
        orders: joined(items, orders ?? []),
        cursor: orders ? cursor : nextCursor,
      }));
      return lookAtOrdersMs;
    });
  }, [client, orderId, renewals]);

  const loadMore = async (): Promise<void> => {
    const response = await listMyOrders(client, loaded.cursor);
    setRefusal(response.ok ? null : response);
    if (!response.ok) return;
    keepOrders(client, response.value.items);
    setLoaded(({ orders }) => ({
      orders: joined(orders ?? [], response.value.items),
      cursor: response.value.nextCursor,
    }));
  };
  return { ...loaded, refusal, renew, loadMore: () => void loadMore() };
}

/** The first page of the buyer's orders, or a page with the one that is named. */
async function loadOrders(client: Client, orderId: string | undefined): ReturnType<typeof listMyOrders> {
  if (!orderId) return listMyOrders(client, null);
  const response = await getOrder(client, orderId, { codes: false });
  return response.ok ? { ...response, value: { items: [response.value], nextCursor: null } } : response;
}

const joined = (newer: Order[], older: Order[]): Order[] => [
  ...newer,
  ...older.filter(({ id }) => !newer.some((one) => one.id === id)),
];

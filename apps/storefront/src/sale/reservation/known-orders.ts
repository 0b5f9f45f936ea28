import { getOrder, type Client, type Order } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';

const known = new WeakMap<Client, Map<string, Order>>();
const changes = new EventTarget();

/** Stores orders that were just loaded. A page may show an order twice, above its sale and in "My orders", and both cards read it here. */
export function keepOrders(client: Client, orders: readonly Order[]): void {
  const byId = known.get(client) ?? new Map<string, Order>();
  for (const order of orders) byId.set(order.id, order);
  known.set(client, byId);
  changes.dispatchEvent(new Event('change'));
}

export async function reloadOrder(client: Client, id: string): Promise<void> {
  const response = await getOrder(client, id, { codes: false });
  if (response.ok) keepOrders(client, [response.value]);
}

/** The order as any part of this page has last loaded it. */
export function useKnownOrder(client: Client, id: string): Order | undefined {
  const order = known.get(client)?.get(id);
  const [, setShown] = useState(order);
  useEffect(() => {
    const follow = (): void => setShown(known.get(client)?.get(id));
    follow();
    changes.addEventListener('change', follow);
    return () => changes.removeEventListener('change', follow);
  }, [client, id]);
  return order;
}

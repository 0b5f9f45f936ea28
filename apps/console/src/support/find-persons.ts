import type { Result } from '@floodgate/client';
import type { Call } from '../frame/api.js';

export interface Person {
  accountId: string;
  /** Of the newest order that has one. */
  name: string | null;
}

const isOrderId = (text: string): boolean => /^[\w-]+\.[\w-]{16,}$/.test(text);
const found = (...value: Person[]): Result<Person[]> => ({ ok: true, value });

/** Finds buyers by anything that they can quote. */
export async function findPersons(call: Call, text: string): Promise<Result<Person[]>> {
  const orders = await call('listSoldOrders', { query: { limit: 50, search: text } });
  if (!orders.ok) return orders;
  const persons = new Map<string, Person>();
  for (const { accountId, recipient } of orders.value.items) {
    const known = persons.get(accountId);
    persons.set(accountId, { accountId, name: known?.name ?? recipient?.name ?? null });
  }
  if (persons.size > 0) return found(...persons.values());
  // The list has only orders that were paid.
  if (isOrderId(text)) {
    const order = await call('getStaffOrder', { path: { id: text } });
    if (order.ok) return found({ accountId: order.value.accountId, name: order.value.recipient?.name ?? null });
  }
  const timeline = await call('tellPerson', { path: { accountId: text } });
  return timeline.ok && timeline.value.events.length > 0
    ? found({ accountId: timeline.value.accountId, name: null })
    : found();
}

import type { Result } from '@floodgate/client';
import { accountsInValue } from '@floodgate/contracts/tables';
import type { Call } from '../frame/api.js';

export interface Person {
  accountId: string;
  /** Of the newest order that has one. */
  name: string | null;
  /** The merchant of the orders that were found, unless they have several. It tells apart shops that share an ID. */
  merchantId?: string | undefined;
}

const phoneNumber = /^\+?[\d -]+$/;

/** Only orders can be searched for several people at once, so an empty result would not mean that nobody has entered. */
const isList = (text: string): boolean => !phoneNumber.test(text) && accountsInValue(text)?.length !== 1;

/** Finds buyers by anything that they can quote, and others by their account or email address. */
export async function findPersons(call: Call, text: string): Promise<Result<Person[]>> {
  const orders = await call('listSoldOrders', { query: { limit: 50, search: text } });
  if (!orders.ok) return orders;
  const persons = new Map<string, Person>();
  for (const { accountId, recipient, sale } of orders.value.items) {
    const known = persons.get(accountId);
    const merchantId = known && known.merchantId !== sale.merchantId ? undefined : sale.merchantId;
    persons.set(accountId, { accountId, name: known?.name ?? recipient?.name ?? null, merchantId });
  }
  // An address can belong to several accounts, of which only some have orders.
  if (persons.size > 0 && !text.includes('@')) return { ok: true, value: [...persons.values()] };
  const story = await call('tellPerson', { path: { accountId: text } });
  if (story.ok) {
    const { accountId, events, entries = [], accountsAtAddress = [], shopMerchantIds = [] } = story.value;
    const isListed = events.length > 0 && persons.size > 0;
    // Someone who lost a first-come sale has left no record, but still needs a reply.
    const isOnlyLead = accountId.includes('@') && persons.size + accountsAtAddress.length === 0;
    const isKnown = events.length + entries.length + shopMerchantIds.length > 0;
    const own = (isKnown && !isListed) || isOnlyLead ? [entries[0]?.accountId ?? accountId] : [];
    for (const id of [...own, ...accountsAtAddress])
      if (!persons.has(id)) persons.set(id, { accountId: id, name: null });
  } else if (persons.size === 0 && (isList(text) || (story.status !== 400 && story.status !== 404))) return story;
  return { ok: true, value: [...persons.values()] };
}

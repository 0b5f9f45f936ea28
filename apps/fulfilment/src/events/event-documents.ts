import { hash } from 'node:crypto';
import {
  serviceActor,
  type EventEntryView,
  type EventFeed,
  type EventItemView,
  type EventReminderView,
  type EventSaleView,
  type EventView,
  type OrderDocumentView,
  type SaleView,
} from '@floodgate/contracts';
import { isoTime, mapAtOnce, RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderDocuments } from '../document/order-documents.js';
import { EventStore, type MerchantKey, type StoredEvent } from './event.store.js';

const reader = serviceActor('fulfilment');
const salesAtOnce = 20;

/** Adds to each event the present document of its order, sale, item, entry or reminder. */
@Injectable()
export class EventDocuments {
  constructor(
    private readonly client: RequestClient,
    private readonly orders: OrderDocuments,
    private readonly store: EventStore,
  ) {}

  async of(merchant: MerchantKey, feed: EventFeed, events: readonly StoredEvent[]): Promise<EventView[]> {
    const about = (kind: string): string[] => [
      ...new Set(events.filter(({ type }) => type.startsWith(kind)).map(({ subject }) => subject)),
    ];
    const rids = [...about('order.'), ...about('refund.')];
    const saleIds = [...about('sale.'), ...about('reminder.')];
    const itemIds = about('item.');
    // Two services change an order, but every change leads to an event. Counting the events before reading the orders ensures that a
    // document has all changes up to its revision, and that a later change is sent with a higher one.
    const revision = rids.length > 0 ? await this.store.count(merchant) : 0;
    const [orders, sales] = await Promise.all([
      this.orders.of([...new Set(rids)]),
      this.sales([...new Set([...saleIds, ...itemIds.map(saleOfItem)])]),
    ]);
    // Promotion may not have heard of the end yet.
    const over = new Set(about('sale.selling-ended'));
    const documents = new Map<string, OrderDocumentView | EventSaleView | EventItemView>([
      ...orders.map((order) => [order.id, { ...order, revision }] as const),
      ...sales.flatMap((sale) => [[sale.id, saleOf(sale, over.has(sale.id))] as const, ...itemsOf(sale, itemIds)]),
    ]);
    const dataOf = ({ type, subject, accountId }: StoredEvent): EventView['data'] => {
      if (type.startsWith('entry.')) return accountId ? entryOf(subject, accountId) : null;
      if (type.startsWith('reminder.'))
        return reminderOf(
          sales.find(({ id }) => id === subject),
          accountId,
        );
      return documents.get(subject) ?? null;
    };
    return events.map((event) => ({
      ...(feed !== 'main' && { feed }),
      number: event.number,
      type: event.type,
      timestamp: isoTime(event.at.getTime()),
      data: dataOf(event),
    }));
  }

  private async sales(saleIds: readonly string[]): Promise<SaleView[]> {
    const responses = await mapAtOnce(saleIds, salesAtOnce, (saleId) =>
      this.client.request('get-sale', { actor: reader, saleId, nowMs: Date.now() }),
    );
    return responses.flatMap((response) => (response.ok ? [response.value] : []));
  }
}

const entryOf = (saleId: string, accountId: string): EventEntryView => ({
  id: hash('sha256', `${saleId} ${accountId}`).slice(0, 32),
  saleId,
  accountId,
});

const reminderOf = (sale: SaleView | undefined, accountId: string): EventReminderView | null =>
  sale && accountId ? { ...entryOf(sale.id, accountId), sale: saleOf(sale, false) } : null;

/** An item's id is the id of its sale, a hyphen and a number. */
const saleOfItem = (itemId: string): string => itemId.replace(/-\d+$/, '');

function saleOf(sale: SaleView, isOver: boolean): EventSaleView {
  const { id, mode, state, version, title, opensAt, entriesCloseAt, closesAt, canSell, waitlistUntil } = sale;
  return {
    id,
    mode,
    state,
    version,
    title,
    opensAt,
    closesAt,
    ...(entriesCloseAt && { entriesCloseAt }),
    ...(isOver && state !== 'OPEN' ? { canSell: false } : { canSell, waitlistUntil }),
  };
}

function itemsOf({ id: saleId, closesAt, items }: SaleView, itemIds: readonly string[]): [string, EventItemView][] {
  const wanted = new Set(itemIds);
  return items
    .filter(({ id }) => wanted.has(id))
    .map(({ id, skuId, title, price, listPrice }) => [
      id,
      { id, saleId, skuId, title, price, listPrice, until: closesAt },
    ]);
}

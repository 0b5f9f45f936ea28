import type { OrderDocumentView } from '@floodgate/contracts';
import { RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleStore, type SaleFacts } from './sale.store.js';

/** The most orders that the order service describes at once. */
const ordersPerRequest = 200;
const timeoutMs = 10_000;

/**
 * Finds the titles that the buyers of orders saw. The order service has them. The stored sale cannot tell whether they differ from its
 * own, because an order's event can overtake the news of an edit.
 */
@Injectable()
export class OfferClient {
  constructor(
    private readonly sales: SaleStore,
    private readonly client: RequestClient,
  ) {}

  /**
   * The sale of each order, with the titles of its offer, by order. Orders of sales that are not stored are missing.
   * @param purpose for the log, the order service is asked only about sales that are known to be reworded
   * @throws if the order service does not answer: a message that comes later is better than one with a wrong size
   */
  async salesOf(
    orders: readonly { saleId: string; rid: string }[],
    purpose: { isForLog: boolean },
  ): Promise<Map<string, SaleFacts>> {
    const sales = await this.sales.find(orders.map(({ saleId }) => saleId));
    const wanted = orders.filter(({ saleId }) =>
      purpose.isForLog ? sales.get(saleId)?.isReworded : sales.has(saleId),
    );
    const documents = await this.describe([...new Set(wanted.map(({ rid }) => rid))]);
    const found = new Map<string, SaleFacts>();
    for (const { saleId, rid } of orders) {
      const sale = sales.get(saleId);
      const document = documents.get(rid);
      if (sale) found.set(rid, document ? asOffered(sale, document) : sale);
    }
    return found;
  }

  private async describe(rids: readonly string[]): Promise<Map<string, OrderDocumentView>> {
    const documents = new Map<string, OrderDocumentView>();
    for (let from = 0; from < rids.length; from += ordersPerRequest) {
      const request = { rids: rids.slice(from, from + ordersPerRequest), actor: null };
      const { orders } = await this.client.ask('describe-orders', request, { timeoutMs });
      for (const order of orders) documents.set(order.id, order);
    }
    return documents;
  }
}

/** Delivery notes stay the present ones, because they say where buyers collect. */
function asOffered(sale: SaleFacts, order: OrderDocumentView): SaleFacts {
  const goods = order.items.flatMap(({ itemId, title }) => {
    const item = sale.goods?.find((one) => one.itemId === itemId);
    return item ? [{ ...item, title }] : [];
  });
  return { ...sale, title: order.sale.title, goods, terms: order.terms };
}

import type { OrderOffer } from '@floodgate/contracts';
import { RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleStore, type SaleFacts } from './sale.store.js';

/** The most orders that the order service describes at once. */
const ordersPerRequest = 200;
const timeoutMs = 10_000;

/** A sale as the buyer of one order saw it. `goods` has the present delivery notes, because they say where buyers collect. */
export interface OfferedSale extends SaleFacts {
  offer?: OrderOffer;
}

/** Finds the titles, prices, seller and terms that the buyers of orders saw. The order service has them. */
@Injectable()
export class OfferClient {
  constructor(
    private readonly sales: SaleStore,
    private readonly client: RequestClient,
  ) {}

  /**
   * The sale of each order with its offer, by order. Orders that neither service knows are missing.
   * @param purpose the log needs only titles, so the order service is asked only about sales that were reworded
   * @throws if the order service does not answer: a mail that comes later is better than one with a wrong size or without prices
   */
  async salesOf(
    orders: readonly { saleId: string; rid: string }[],
    purpose: { isForLog: boolean } = { isForLog: false },
  ): Promise<Map<string, OfferedSale>> {
    const sales = await this.sales.find(orders.map(({ saleId }) => saleId));
    const wanted = orders.filter(({ saleId }) => !purpose.isForLog || sales.get(saleId)?.isReworded);
    const offers = await this.describe([...new Set(wanted.map(({ rid }) => rid))]);
    const found = new Map<string, OfferedSale>();
    for (const { saleId, rid } of orders) {
      const sale = sales.get(saleId);
      const offer = offers.get(rid);
      if (offer)
        found.set(rid, {
          saleId,
          title: offer.saleTitle,
          goods: sale?.goods ?? null,
          isPickup: offer.isPickup,
          offer,
        });
      else if (sale) found.set(rid, sale);
    }
    return found;
  }

  private async describe(rids: readonly string[]): Promise<Map<string, OrderOffer>> {
    const found = new Map<string, OrderOffer>();
    for (let from = 0; from < rids.length; from += ordersPerRequest) {
      const request = { rids: rids.slice(from, from + ordersPerRequest) };
      const { offers } = await this.client.request('describe-offers', request, { timeoutMs });
      for (const offer of offers) found.set(offer.rid, offer);
    }
    return found;
  }
}

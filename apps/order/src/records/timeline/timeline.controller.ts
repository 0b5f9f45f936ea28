import { accept, saleOfReservation, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { noSuchOrder } from '../../purchase/order/order-row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { noSuchSale, SaleStore } from '../../stock/sale/sale.store.js';
import { PersonTimelines } from './person-timelines.js';
import { TimelineStore } from './timeline.store.js';

/** Tells staff what happened to a person and why, from the waiting line to the refund. */
@Controller()
export class TimelineController {
  constructor(
    private readonly sales: SaleStore,
    private readonly orders: OrderStore,
    private readonly timelines: TimelineStore,
    private readonly people: PersonTimelines,
  ) {}

  @Answers('tell-order')
  async ofOrder({ actor, rid }: RequestOf<'tell-order'>): Promise<ResponseOf<'tell-order'>> {
    const saleId = saleOfReservation(rid) ?? '';
    const [sale, order] = await Promise.all([this.sales.find(saleId, actor), this.orders.find(rid)]);
    if (!sale || !order) return noSuchOrder();
    const { accountId } = order;
    const line = await this.timelines.inLine(saleId, accountId);
    return accept({ accountId, events: [...line, ...(await this.timelines.ofOrders([order]))] });
  }

  @Answers('tell-person')
  async ofPerson({ accountId, saleId, within }: RequestOf<'tell-person'>): Promise<ResponseOf<'tell-person'>> {
    if (saleId !== null && within && !within.saleIds.includes(saleId)) return noSuchSale();
    const timeline = await this.people.of(accountId, saleId, within);
    // Buyers can enter before this service has a copy of the sale.
    if (saleId !== null && !timeline.entries && !(await this.sales.find(saleId))) return noSuchSale();
    return accept(timeline);
  }
}

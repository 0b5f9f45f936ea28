import { maySeeSale, saleOfReservation, type Answer, type Ask, type OrderDocumentView } from '@floodgate/contracts';
import { Answers, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { OrderListStore } from '../../purchase/order/order-list.store.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { OrderDocumentStore, type SaleOfOrder } from './order-document.store.js';

/** Returns orders as staff, exports and other systems see them. */
@Controller()
export class DescribeOrdersController {
  constructor(
    private readonly orders: OrderStore,
    private readonly lists: OrderListStore,
    private readonly documents: OrderDocumentStore,
  ) {}

  @Answers('describe-orders')
  async describe({ rids, actor }: Ask<'describe-orders'>): Promise<Answer<'describe-orders'>> {
    const saleOf = (rid: string): string => saleOfReservation(rid) ?? '';
    const gone = await this.documents.purgedOf([...new Set(rids.map(saleOf))]);
    const [purged, kept] = [rids.filter((rid) => gone.has(saleOf(rid))), rids.filter((rid) => !gone.has(saleOf(rid)))];
    const found = (await Promise.all(kept.map((rid) => this.orders.find(rid)))).filter((order) => order !== null);
    const sales = await this.documents.sales(found);
    const isVisible = (sale: SaleOfOrder | undefined): boolean =>
      sale !== undefined && (!actor || maySeeSale(actor, sale));
    const orders = found.filter(({ saleId }) => isVisible(sales.get(saleId)));
    const [views, payments, refunds] = await Promise.all([
      this.lists.views(orders),
      this.documents.payments(orders),
      this.documents.refunds(orders),
    ]);
    return {
      orders: orders.map((order, at): OrderDocumentView => ({
        ...views[at]!,
        lines: views[at]!.lines!,
        accountId: order.accountId,
        sale: { ...sales.get(order.saleId)! },
        number: order.number,
        version: order.version,
        reservedAt: isoTime(order.reservedAt.getTime()),
        paidAt: order.paidAt && isoTime(order.paidAt.getTime()),
        refunding: order.state === 'REFUNDING',
        ...payments.get(order.rid)!,
        refunds: refunds.get(order.rid) ?? [],
      })),
      purged,
    };
  }
}

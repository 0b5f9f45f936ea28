import {
  accept,
  maySeeSale,
  refuse,
  saleOfReservation,
  type ResponseOf,
  type RequestOf,
  type OrderDocumentView,
} from '@floodgate/contracts';
import { Answers, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import { noSuchOrder } from '../../purchase/order/order-row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { OrderListStore } from '../../purchase/view/order-list.store.js';
import { Standby } from '../standby/standby.js';
import { OrderDocumentStore, type SaleOfOrder } from './order-document.store.js';
import { OrderLoad } from './order-load.js';
import { inPaidCurrency } from './paid-currency.js';
import { receiptOf } from './receipt.js';

/** The stores of one server. */
interface Stores {
  orders: OrderStore;
  lists: OrderListStore;
  documents: OrderDocumentStore;
}

/** Returns orders as staff, exports and other systems see them, and their receipts. */
@Controller()
export class DescribeOrdersController {
  constructor(
    private readonly orders: OrderStore,
    private readonly lists: OrderListStore,
    private readonly documents: OrderDocumentStore,
    private readonly announcer: OrderAnnouncer,
    private readonly standby: Standby,
    private readonly load: OrderLoad,
  ) {}

  @Answers('describe-orders')
  async describe(request: RequestOf<'describe-orders'>): Promise<ResponseOf<'describe-orders'>> {
    if (!request.isExport)
      return describe(request, { orders: this.orders, lists: this.lists, documents: this.documents });
    const described = await this.standby.read((from) =>
      describe(request, {
        orders: new OrderStore(from, this.announcer),
        lists: new OrderListStore(from),
        documents: new OrderDocumentStore(from),
      }),
    );
    return { ...described, loadPerSecond: await this.load.perSecond() };
  }

  @Answers('find-held-orders')
  async held(request: RequestOf<'find-held-orders'>): Promise<ResponseOf<'find-held-orders'>> {
    return { orders: await this.documents.held(request) };
  }

  @Answers('describe-offers')
  async offers({ rids }: RequestOf<'describe-offers'>): Promise<ResponseOf<'describe-offers'>> {
    return { offers: await this.documents.offers(rids) };
  }

  @Answers('getReceipt')
  async receipt({
    actor: { accountId },
    path: { id: rid },
  }: RequestOf<'getReceipt'>): Promise<ResponseOf<'getReceipt'>> {
    const [order] = (await this.describe({ rids: [rid], actor: null })).orders;
    if (order?.accountId !== accountId) return noSuchOrder();
    const receipt = receiptOf(order, await this.documents.seller(order));
    if (!receipt) return refuse('INVALID_TRANSITION', 'unpaid-order-has-no-receipt', { state: order.state });
    const { tax } = order;
    return accept({ ...receipt, ...(tax && { tax, chargeTaxRates: await this.documents.chargeTaxRates(order) }) });
  }
}

async function describe(
  { rids, actor }: RequestOf<'describe-orders'>,
  stores: Stores,
): Promise<ResponseOf<'describe-orders'>> {
  const saleOf = (rid: string): string => saleOfReservation(rid) ?? '';
  const gone = await stores.documents.purgedOf([...new Set(rids.map(saleOf))]);
  const purged = rids.filter((rid) => gone.has(saleOf(rid)));
  const kept = rids.filter((rid) => !gone.has(saleOf(rid)));
  const found = (await Promise.all(kept.map((rid) => stores.orders.find(rid)))).filter((order) => order !== null);
  const sales = await stores.documents.sales(found);
  const isVisible = (sale: SaleOfOrder | undefined): boolean =>
    sale !== undefined && (!actor || maySeeSale(actor, sale));
  const orders = found.filter(({ saleId }) => isVisible(sales.get(saleId)));
  const offers = await stores.lists.offers(orders);
  const [views, payments, refunds, held] = await Promise.all([
    stores.lists.views(orders, offers),
    stores.documents.payments(orders),
    stores.documents.refunds(orders),
    stores.documents.held({ rids }),
  ]);
  const holds = new Map(held.map(({ rid, hold }) => [rid, { hold }]));
  return {
    orders: orders.map((order, at): OrderDocumentView => ({
      ...views[at]!,
      lines: views[at]!.lines!,
      accountId: order.accountId,
      sale: {
        id: order.saleId,
        title: offers.get(order.rid)!.saleTitle,
        merchantId: sales.get(order.saleId)!.merchantId,
      },
      number: order.number,
      version: order.version,
      reservedAt: isoTime(order.reservedAt.getTime()),
      paidAt: order.paidAt && isoTime(order.paidAt.getTime()),
      refunding: order.state === 'REFUNDING',
      ...(order.state === 'CLOSING' && { closing: true }),
      ...(sales.get(order.saleId)!.isPaidInShop && { paysInShop: true }),
      ...holds.get(order.rid),
      payments: payments.get(order.rid) ?? [],
      money: inPaidCurrency(views[at]!.money!, payments.get(order.rid), refunds.get(order.rid)),
      refunds: refunds.get(order.rid) ?? [],
      ...(views[at]!.money!.tax && { tax: views[at]!.money!.tax }),
    })),
    purged,
  };
}

import {
  accept,
  refuse,
  refuseCursor,
  type ResponseOf,
  type RequestOf,
  type ExplanationView,
  type ReservationView,
} from '@floodgate/contracts';
import { Answers, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { VoucherItems } from '../../stock/codes/pool/voucher-items.js';
import { SaleStore } from '../../stock/sale/sale.store.js';
import { CodeReader } from '../codes/code-reader.js';
import { noSuchOrder, type OrderRow } from '../order/order-row.js';
import { OrderStore } from '../order/order.store.js';
import { isSold, publicState } from '../order/order-transitions.js';
import { OrderListStore, type ExplainedLedgerEntry } from './order-list.store.js';
import { reservationView, withCodes } from './order-views.js';

/** Answers queries about reservations and orders. A buyer gets NOT_FOUND for the order of another account. */
@Controller()
export class OrderController {
  constructor(
    private readonly orders: OrderStore,
    private readonly lists: OrderListStore,
    private readonly sales: SaleStore,
    private readonly vouchers: VoucherItems,
    private readonly codes: CodeReader,
  ) {}

  @Answers('get-reservation')
  async getReservation(wanted: RequestOf<'get-reservation'>): Promise<ResponseOf<'get-reservation'>> {
    return (await this.getReservations({ wanted: [wanted] })).all[0]!;
  }

  @Answers('get-reservations')
  async getReservations({ wanted }: RequestOf<'get-reservations'>): Promise<ResponseOf<'get-reservations'>> {
    const orders = await Promise.all(wanted.map(({ rid, accountId }) => this.orders.find(rid, accountId)));
    const views = await this.reservationViews(orders.filter((order) => order !== null));
    return { all: orders.map((order) => (order ? accept(views.shift()!) : noSuchOrder())) };
  }

  @Answers('list-reservations')
  async listReservations(request: RequestOf<'list-reservations'>): Promise<ResponseOf<'list-reservations'>> {
    const page = await this.lists.ofAccount(request.accountId, request.saleId, request);
    if (page === 'invalid-cursor') return refuseCursor();
    return accept({ items: await this.reservationViews(page.orders), nextCursor: page.nextCursor });
  }

  @Answers('get-order')
  async getOrder({ rid, accountId }: RequestOf<'get-order'>): Promise<ResponseOf<'get-order'>> {
    const order = await this.orders.find(rid, accountId);
    if (!order) return noSuchOrder();
    const view = (await this.lists.views([order]))[0]!;
    return accept(order.state === 'FULFILLED' ? withCodes(view, await this.codes.codesOf(rid)) : view);
  }

  @Answers('list-orders')
  async listOrders({ accountId, limit, cursor }: RequestOf<'list-orders'>): Promise<ResponseOf<'list-orders'>> {
    const page = await this.lists.ofAccount(accountId, null, { limit, cursor });
    if (page === 'invalid-cursor') return refuseCursor();
    return accept({ items: await this.lists.views(page.orders), nextCursor: page.nextCursor });
  }

  @Answers('list-sale-orders')
  async listSaleOrders({
    actor,
    saleId,
    ...query
  }: RequestOf<'list-sale-orders'>): Promise<ResponseOf<'list-sale-orders'>> {
    const sale = await this.sales.find(saleId, actor);
    if (!sale) return refuse('NOT_FOUND', 'sale-not-found');
    const page = await this.lists.ofSale(saleId, query);
    if (page === 'invalid-cursor') return refuseCursor();
    const views = await this.lists.views(page.orders);
    const items = views.map((view, at) => ({ ...view, accountId: page.orders[at]!.accountId }));
    return accept({ items, nextCursor: page.nextCursor, merchantId: sale.merchantId });
  }

  @Answers('explain-reservation')
  async explain({ rid, accountId }: RequestOf<'explain-reservation'>): Promise<ResponseOf<'explain-reservation'>> {
    const order = await this.orders.find(rid, accountId);
    if (!order) return noSuchOrder();
    const entries = (await this.lists.entriesOf(order)).map(explained);
    return accept({
      id: rid,
      state: publicState(order.state, order.payBy),
      reason: order.state === 'CLOSED' ? order.reason : null,
      number: order.number,
      entries: entries.length > 0 ? entries : await this.refused(order),
    });
  }

  private async reservationViews(orders: readonly OrderRow[]): Promise<ReservationView[]> {
    const later = await this.lists.later(orders.filter(mayChangeLater));
    return Promise.all(
      orders.map(async (order) => ({
        ...reservationView(order, await this.vouchers.ofSale(order.saleId)),
        ...later.get(order.rid),
      })),
    );
  }

  /** A refused reservation has no ledger entries. The free units at the time of the decision explain the refusal. */
  private async refused(order: OrderRow): Promise<ExplanationView['entries']> {
    const free = await this.lists.freeWhenDecided(order);
    return order.items.map(({ itemId, quantity }) => {
      const remaining = free.get(itemId) ?? 0;
      return {
        at: isoTime(order.createdAt.getTime()),
        itemId,
        entry: 'NOT_HELD',
        quantity,
        remainingBefore: remaining,
        remainingAfter: remaining,
      };
    });
  }
}

/**
 * Whether money may have gone back for this order, or a late payment may have replaced it by a new one (then it is closed), or created it
 * as the new one (then it is paid).
 */
const mayChangeLater = ({ state }: OrderRow): boolean => state === 'CLOSED' || isSold(state);

/**
 * Whether an entry takes free units (1) or gives them back (-1). SELL and BURN do not change the number of free units.
 */
const takenBy: Record<string, 1 | 0 | -1> = { HOLD: 1, RELEASE: -1 };

function explained({
  at,
  itemId,
  entry,
  quantity,
  freeAfter,
}: ExplainedLedgerEntry): ExplanationView['entries'][number] {
  return {
    at: isoTime(at.getTime()),
    itemId,
    entry,
    quantity,
    remainingBefore: freeAfter + quantity * (takenBy[entry] ?? 0),
    remainingAfter: freeAfter,
  };
}

import { accept, refuseCursor, type RequestOf, type ReservationView, type ResponseOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { VoucherItems } from '../../stock/codes/pool/voucher-items.js';
import { SaleStore } from '../../stock/sale/sale.store.js';
import { noSuchOrder, type OrderRow } from '../order/order-row.js';
import { isSold } from '../order/order-transitions.js';
import { OrderStore } from '../order/order.store.js';
import { LimitsLeftStore, type LimitLeft } from './limits-left.store.js';
import { OrderListStore } from './order-list.store.js';
import { reservationView } from './order-views.js';

/** Answers queries about reservations. A buyer gets NOT_FOUND for the reservation of another account. */
@Controller()
export class ReservationController {
  constructor(
    private readonly orders: OrderStore,
    private readonly lists: OrderListStore,
    private readonly sales: SaleStore,
    private readonly vouchers: VoucherItems,
    private readonly limits: LimitsLeftStore,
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
    const [items, limitsLeft] = await Promise.all([
      this.reservationViews(page.orders),
      // Most visitors of a sale have no order, and cost no further statement.
      page.orders.length > 0 ? this.limitsLeft(request) : null,
    ]);
    return accept({ items, nextCursor: page.nextCursor, ...(limitsLeft && { limitsLeft }) });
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

  private async limitsLeft({ saleId, accountId }: RequestOf<'list-reservations'>): Promise<LimitLeft[] | null> {
    const sale = saleId === null ? null : await this.sales.find(saleId);
    return sale && this.limits.ofBuyer(sale, accountId);
  }
}

/**
 * Whether money may have gone back for this order, or a late payment may have replaced it by a new one (then it is closed), or created it
 * as the new one (then it is paid).
 */
const mayChangeLater = ({ state }: OrderRow): boolean => state === 'CLOSED' || isSold(state);

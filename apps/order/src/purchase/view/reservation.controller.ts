import { accept, refuseCursor, type RequestOf, type ReservationView, type ResponseOf } from '@floodgate/contracts';
import { Answers, Batcher, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { VoucherItems } from '../../stock/codes/pool/voucher-items.js';
import { SaleStore, type SaleCopy } from '../../stock/sale/sale.store.js';
import { noSuchOrder, type OrderRow } from '../order/order-row.js';
import { isSold } from '../order/order-transitions.js';
import { OrderStore } from '../order/order.store.js';
import { noteOrdersSeen } from '../order/unseen-orders.js';
import { LimitsLeftStore } from './limits-left.store.js';
import { OrderListStore } from './order-list.store.js';
import { reservationView } from './order-views.js';

type Listing = RequestOf<'list-reservations'>;

/** Answers queries about reservations. A buyer gets NOT_FOUND for the reservation of another account. */
@Controller()
export class ReservationController {
  /** Each buyer who returns from the provider loads the list. Those that arrive together share most of their statements. */
  private readonly listings = new Batcher((all: Listing[]) => this.listAll(all), {
    sizeMax: 128,
    batchesInFlightMax: 4,
    gathers: true,
  });

  constructor(
    private readonly database: Database,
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
  listReservations(request: Listing): Promise<ResponseOf<'list-reservations'>> {
    return this.listings.request(request);
  }

  private async listAll(requests: readonly Listing[]): Promise<ResponseOf<'list-reservations'>[]> {
    const pages = await Promise.all(requests.map((one) => this.lists.ofAccount(one.accountId, one.saleId, one)));
    const views = await this.reservationViews(pages.flatMap((page) => (page === 'invalid-cursor' ? [] : page.orders)));
    const viewOf = new Map(views.map((view) => [view.id, view]));
    const sales = new Map<string, Promise<SaleCopy | null>>();
    return Promise.all(
      requests.map(async ({ accountId, saleId }, at) => {
        const page = pages[at]!;
        if (page === 'invalid-cursor') return refuseCursor();
        const listed = { items: page.orders.map(({ rid }) => viewOf.get(rid)!), nextCursor: page.nextCursor };
        // Most visitors of a sale have no order, and cost no further statement.
        if (saleId === null || page.orders.length === 0) return accept(listed);
        if (!sales.has(saleId)) sales.set(saleId, this.sales.find(saleId));
        const sale = await sales.get(saleId);
        return accept({ ...listed, ...(sale && { limitsLeft: await this.limits.ofBuyer(sale, accountId) }) });
      }),
    );
  }

  private async reservationViews(orders: readonly OrderRow[]): Promise<ReservationView[]> {
    await noteOrdersSeen(this.database, orders);
    const later = await this.lists.later(orders.filter(mayChangeLater));
    return Promise.all(
      orders.map(async (order) => ({
        ...reservationView(order, await this.vouchers.ofSale(order.saleId)),
        ...later.get(order.rid),
      })),
    );
  }
}

/**
 * Whether money may have gone back for this order, or a late payment may have replaced it by a new one (then it is closed), or created it
 * as the new one (then it is paid).
 */
const mayChangeLater = ({ state }: OrderRow): boolean => state === 'CLOSED' || isSold(state);

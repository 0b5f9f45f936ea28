import {
  accept,
  merchantOf,
  refuse,
  type Actor,
  type Refusal,
  type RequestOf,
  type ResponseOf,
} from '@floodgate/contracts';
import { Answers, Database, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { isLive } from '../../purchase/order/order-lines.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { publicState } from '../../purchase/order/order-transitions.js';
import { ShopOrderStore, type ShopOrderKey } from '../../purchase/shop-order/shop-order.store.js';
import type { FoundOrder } from '../../purchase/staff/staff-orders.js';
import { orderView } from '../../purchase/view/order-views.js';
import { readOffer, readOffers } from '../../stock/offer/read-offers.js';
import { CancelOrder } from '../closing/cancel/cancel-order.js';
import { OutsideMoneyStore } from '../money-records/outside-money.store.js';
import { FreeOrderRefunds } from '../outside/free-order-refunds.js';
import { MoneyReports } from '../outside/money-reports.js';

const unknownNumber = refuse('NOT_FOUND', 'order-number-unknown');
const notSold = refuse('INVALID_TRANSITION', 'order-not-sold', { state: 'RELEASED' });

/**
 * Reads, confirms, releases and refunds orders by the shop's own order number. These are the payment reports and the cancellation that
 * every order has, with the order number as the payment's reference.
 */
@Controller()
export class ShopOrderController {
  constructor(
    private readonly database: Database,
    private readonly shopOrders: ShopOrderStore,
    private readonly reports: MoneyReports,
    private readonly statement: OutsideMoneyStore,
    private readonly cancelOrder: CancelOrder,
    private readonly freeOrders: FreeOrderRefunds,
    private readonly acts: AdminActs,
  ) {}

  @Answers('read-shop-orders')
  async read({ wanted }: RequestOf<'read-shop-orders'>): Promise<ResponseOf<'read-shop-orders'>> {
    const orders = await this.shopOrders.findAll(wanted);
    const offers = await readOffers(
      this.database,
      orders.filter((order) => order !== null),
    );
    return { orders: orders.map((order) => order && orderView(order, offers.get(order.rid)!)) };
  }

  /** A repeat gets the same verdict even after a refund, so that the shop is never told to refund twice. */
  @Answers('confirmShopOrder')
  async confirm({ actor, path, body }: RequestOf<'confirmShopOrder'>): Promise<ResponseOf<'confirmShopOrder'>> {
    const key = keyOf(actor, path);
    const before = await this.shopOrders.find(key);
    if (!before) return unknownNumber;
    const report = { ...body, state: 'captured', reference: key.orderNumber } as const;
    const booked = await this.reports.book(actor, before.rid, report, (tx, found) =>
      this.refusalUnlessPayable(tx, found, key.orderNumber),
    );
    if (!booked.ok && booked !== notSold) return booked;
    const order = (await this.shopOrders.find(key)) ?? before;
    // An order that is free, or was paid in another way, is sold without this payment.
    if (booked.ok ? order.paidAt !== null : isLive(order))
      return accept(orderView(order, await readOffer(this.database, order)));
    return booked.ok && order.state !== 'CLOSED' ? refuse('UNAVAILABLE', 'payment-result-unknown') : notSold;
  }

  @Answers('releaseShopOrder')
  async release({ actor, path }: RequestOf<'releaseShopOrder'>): Promise<ResponseOf<'releaseShopOrder'>> {
    const key = keyOf(actor, path);
    await this.shopOrders.releaseIfUnused(key);
    const order = await this.shopOrders.find(key);
    const refusal = order && (await this.cancel(actor, order));
    return refusal ?? accept({ orderNumber: key.orderNumber, state: 'RELEASED' });
  }

  @Answers('refundShopOrder')
  async refund({ actor, path, body }: RequestOf<'refundShopOrder'>): Promise<ResponseOf<'refundShopOrder'>> {
    const order = await this.shopOrders.find(keyOf(actor, path));
    if (!order) return unknownNumber;
    if (order.amount === 0) return this.freeOrders.book(actor, order, body);
    // The shop may have reported the payment by the order's ID, with a reference of its choice.
    const reference = await this.statement.payingReferenceOf(order);
    if (reference === null)
      return refuse('INVALID_TRANSITION', 'order-not-paid-in-shop', { state: publicState(order.state, order.payBy) });
    return this.reports.book(actor, order.rid, {
      ...body,
      state: 'refunded',
      reference: reference ?? path.orderNumber,
    });
  }

  /**
   * A payment for an order that has ended is not booked. As late money it could buy the units again, after the shop was told to refund
   * its customer.
   */
  private async refusalUnlessPayable(
    tx: Transaction,
    { order, sale }: FoundOrder,
    reference: string,
  ): Promise<Refusal | null> {
    if (order.state === 'STUCK') return refuse('UNAVAILABLE', 'order-queued');
    if (order.state === 'PENDING' && sale.state !== 'WITHDRAWN') return null;
    const isRepeat = (await this.statement.idOf(tx, order, reference)) !== null;
    return isRepeat ? null : notSold;
  }

  /** Returns null once the order has ended, for whatever reason. */
  private async cancel(actor: Actor, order: OrderRow): Promise<Refusal | null> {
    const { rid, accountId, state } = order;
    if (order.amount === 0 && order.paidAt !== null) {
      const ended = await this.freeOrders.book(actor, order, { units: 'sell' });
      return ended.ok ? null : ended;
    }
    const act = { accountId: actor.accountId, action: 'cancel-order', subject: rid, reason: null } as const;
    const refusal = await this.cancelOrder.release(
      { rid, accountId, reservation: null },
      {
        isMerchant: true,
        started: (tx) => this.acts.note(tx, { ...act, before: { state }, after: { state: 'CLOSING' } }),
      },
    );
    return refusal?.extra?.['state'] === 'RELEASED' ? null : refusal;
  }
}

const keyOf = (actor: Actor, { orderNumber }: { orderNumber: string }): ShopOrderKey => ({
  merchantId: merchantOf(actor),
  orderNumber,
});

import {
  accept,
  because,
  merchantOf,
  refuse,
  refuseField,
  type Actor,
  type Refusal,
  type ResponseOf,
} from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { readPaymentMoney } from '../../purchase/money/paying-payment.js';
import { noSuchOrder, type OrderRow } from '../../purchase/order/order-row.js';
import { publicState } from '../../purchase/order/order-transitions.js';
import { StaffOrders, type FoundOrder } from '../../purchase/staff/staff-orders.js';
import { OutsideMoneyStore, shopPaymentId } from '../money-records/outside-money.store.js';
import { outsideName, paymentOf } from '../provider/outside-provider.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';
import { FreeOrderRefunds } from './free-order-refunds.js';
import { ReportedRefundStore, type MoneyReport } from './reported-refund.store.js';
import { ShopMoney, type Recorded } from './shop-money.js';
import { ShopRefunds } from './shop-refunds.js';

const refundFields = ['refundId', 'items', 'units'] as const;

/** Decides under the order's lock whether a report must be refused. */
type Precondition = (tx: Transaction, found: FoundOrder) => Promise<Refusal | null>;

/** A report about an order that has a price, once it is in the statement. */
interface Written extends Recorded {
  order: OrderRow;
  hasUnbooked: boolean;
}

/** Books a shop's report that it has taken or returned the money of an order. */
@Injectable()
export class MoneyReports {
  constructor(
    private readonly staffOrders: StaffOrders,
    private readonly money: ShopMoney,
    private readonly reports: ReportedRefundStore,
    private readonly refunds: ShopRefunds,
    private readonly statement: OutsideMoneyStore,
    private readonly webhooks: PaymentWebhookHandler,
    private readonly freeOrders: FreeOrderRefunds,
  ) {}

  /** Resolves after the order has changed. After a crash or an error, the shop repeats its report, and the result is the same. */
  async book(
    actor: Actor,
    rid: string,
    report: MoneyReport,
    precondition?: Precondition,
  ): Promise<ResponseOf<'reportMoney'>> {
    // The API has no maximum, but a larger amount could not be stored exactly.
    if (report.paid && !Number.isSafeInteger(report.paid.amount))
      return refuseField(
        '/paid/amount',
        because('integer-needed', { min: 0, max: Number.MAX_SAFE_INTEGER, orNull: false }),
      );
    const misplaced = report.state === 'captured' && refundFields.find((field) => report[field] !== undefined);
    if (misplaced) return refuseField(`/${misplaced}`, 'field-needs-refund');
    const recorded = await this.staffOrders.inTurn<Refusal | OrderRow | Written>(rid, async (tx) => {
      const found = await this.staffOrders.lock(tx, actor, rid);
      if ('ok' in found) return found;
      if (found.sale.merchantId !== merchantOf(actor)) return noSuchOrder();
      const unmet = await precondition?.(tx, found);
      if (unmet) return unmet;
      if (found.order.amount === 0) return found.order;
      const written = await this.money.record(tx, actor, found.order, report);
      if ('ok' in written) return written;
      return { ...written, order: found.order, hasUnbooked: await this.reports.hasUnbooked(tx, written.paymentId) };
    });
    if ('ok' in recorded) return recorded;
    if (!('hasUnbooked' in recorded)) return this.bookFree(actor, recorded, report);
    const { paymentId, payment, order, hasUnbooked } = recorded;
    if (payment) {
      // The capture comes first, because it decides which order the refunds belong to, if any.
      await this.webhooks.handleResponse(outsideName, payment);
      const refusal = hasUnbooked ? await this.bookRefunds(actor, rid, paymentId) : null;
      if (refusal) return refusal;
    }
    return accept(await this.money.view(order, paymentId));
  }

  /** Any money for a free order is the shop's own, such as a shipping fee, so only refunded units are booked. */
  private async bookFree(actor: Actor, order: OrderRow, report: MoneyReport): Promise<ResponseOf<'reportMoney'>> {
    const { state: reported, reference, ...refund } = report;
    if (reported === 'refunded') return this.freeOrders.book(actor, order, refund);
    const state = publicState(order.state, order.payBy);
    // Without `paid`, a capture reports the order's price, so no money has moved.
    if (!report.paid) return refuse('INVALID_TRANSITION', 'order-is-free', { state });
    const paymentId = shopPaymentId(order.rid, reference);
    return accept({ orderId: order.rid, paymentId, state, money: 'CAPTURED', refunds: [] });
  }

  private async bookRefunds(actor: Actor, rid: string, paymentId: string): Promise<Refusal | null> {
    const booked = await this.staffOrders.inNextTurn(rid, async (tx) => {
      // Late money may have moved to a new order, whose lane is the one to lock.
      const found = await this.staffOrders.lock(tx, actor, (await readPaymentMoney(tx, paymentId)).rid);
      if ('ok' in found) return found;
      await this.refunds.bookAll(tx, found.sale, paymentId);
      return paymentOf((await this.statement.find(paymentId, tx))!);
    });
    if ('ok' in booked) return booked;
    if (booked.state === 'refunded') await this.webhooks.handleResponse(outsideName, booked);
    return null;
  }
}

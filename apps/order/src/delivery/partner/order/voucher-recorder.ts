import type { Money } from '@floodgate/contracts';
import { providerRefundId } from '@floodgate/payment-providers';
import { texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import {
  OutsideMoneyStore,
  shopPaymentId,
  type ReportedMoney,
} from '../../../payment/money-records/outside-money.store.js';
import { RefundStore } from '../../../payment/money-records/refund.store.js';
import { ReplacedPaymentStore } from '../../../payment/money-records/replaced-payment.store.js';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { reporterOf } from '../../../purchase/order/notify-partner.js';
import { PurchaseService } from '../../../purchase/place-order/purchase.service.js';
import type { Change } from './next-step.js';
import type { PartnerOrder, Voucher } from './partner-order.js';

export interface OrderChange extends Change {
  order: PartnerOrder;
}

/** Changes our orders of vouchers, and the book of outside money. */
@Injectable()
export class VoucherRecorder {
  constructor(
    private readonly purchaseService: PurchaseService,
    private readonly orders: OrderStore,
    private readonly money: OutsideMoneyStore,
    private readonly replaced: ReplacedPaymentStore,
    private readonly refunds: RefundStore,
  ) {}

  /** Tills and the sweeper change orders without the lane's lock. They wait until the transaction ends. */
  async lock(tx: Transaction, saleId: string, rids: readonly string[]): Promise<void> {
    await this.orders.lockAll(tx, saleId, rids);
  }

  /** Call it under the lane's lock. */
  async apply(tx: Transaction, saleId: string, changes: readonly OrderChange[]): Promise<void> {
    const all = (what: 'close' | 'block' | 'giveBack'): Voucher[] => changes.flatMap((change) => change[what] ?? []);
    // The public API cannot get a new reason, and this one is the nearest.
    const reason = 'cancelled-by-buyer';
    if (all('close').length > 0)
      await this.purchaseService.closeOrders(tx, saleId, ridsOf(all('close')), reason, 'cancelled-by-partner');
    await this.purchaseService.ending.begin(tx, saleId, ridsOf(all('block')), 'refunded-by-partner');
    for (const voucher of all('giveBack')) await this.giveBack(tx, voucher, reason);
    await this.take(
      tx,
      saleId,
      changes.flatMap(({ order, take = [] }) => take.map((voucher) => moneyOf(order, voucher))),
    );
  }

  /** The partner has returned all but the parts. A part that the merchant has not reported yet still waits. */
  private async giveBack(tx: Transaction, { money }: Voucher, reason: string): Promise<void> {
    const { paymentId, parts } = money!;
    const rest = parts > 0 ? await this.refunds.noteRestMade(tx, paymentId, reason) : null;
    await this.money.noteReturned(
      tx,
      paymentId,
      rest && { id: providerRefundId({ ...rest, failures: 0 }), amount: rest.amount },
    );
  }

  /** An order with an open payment cannot end before its capture is handled. */
  private async take(tx: Transaction, saleId: string, taken: readonly ReportedMoney[]): Promise<void> {
    if (taken.length === 0) return;
    await this.replaced.replaceLive(
      tx,
      taken.map(({ orderId }) => ({ saleId, rid: orderId })),
    );
    await this.money.addAll(tx, taken, 'OPEN');
    // Staff find the orders by the partner's id.
    await tx.query({
      name: 'partner-set-references',
      text: `UPDATE orders t SET reference = n.reference FROM unnest($2::text[], $3::text[]) AS n (rid, reference)
        JOIN LATERAL (SELECT ctid AS place FROM orders WHERE sale_id = $1 AND rid = n.rid OFFSET 0) AS o ON true WHERE t.ctid = o.place`,
      values: [saleId, texts(taken.map(({ orderId }) => orderId)), texts(taken.map(({ reference }) => reference))],
    });
  }
}

const ridsOf = (vouchers: readonly Voucher[]): string[] => vouchers.map(({ rid }) => rid);

function moneyOf({ partner, orderId, place, paid, vouchers }: PartnerOrder, voucher: Voucher): ReportedMoney {
  const { amount, currency } = voucher.order!;
  return {
    paymentId: shopPaymentId(voucher.rid, orderId),
    saleId: place!.saleId,
    orderId: voucher.rid,
    amount,
    currency,
    paid: paid && shareOf(paid, vouchers.length, vouchers.indexOf(voucher)),
    reference: orderId,
    reportedBy: reporterOf(partner),
  };
}

/** Equal shares. The first ones get the remainder. */
const shareOf = ({ amount, currency }: Money, shares: number, index: number): Money => ({
  amount: Math.floor(amount / shares) + (index < amount % shares ? 1 : 0),
  currency,
});

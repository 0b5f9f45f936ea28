import { keptOf, type ItemQuantity } from '@floodgate/contracts';
import { providerRefundId, refundIdOf } from '@floodgate/payment-providers';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { DropUnits } from '../../purchase/ending/drop-units.js';
import { readPaymentMoney } from '../../purchase/money/paying-payment.js';
import { refundMoneySql } from '../../purchase/money/payment-money.js';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import { isLive } from '../../purchase/order/order-lines.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { minus } from '../../purchase/order/refunded-units.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import { readRefundBasis } from '../closing/refund/refund-basis.js';
import { itemsShare, type RefundBasis } from '../closing/refund/refund-shares.js';
import { NoteRefunds } from '../money-records/note-refunds.js';
import { OutsideMoneyStore, type OutsideMoney } from '../money-records/outside-money.store.js';
import { RefundCredits } from '../money-records/refund-credits.js';
import { RefundStore } from '../money-records/refund.store.js';
import { reviewAgain } from '../money-records/review-again.js';
import { isSameMoney, requestedOf, unitsNamed, unrefundedOf, worthOf, type ShopRefund } from './refund-report.js';
import { ReportedRefundStore, type RefundReport } from './reported-refund.store.js';

/** One report, and what it is about. */
interface Booking {
  report: RefundReport;
  order: OrderRow;
  sale: SaleCopy;
  payment: OutsideMoney;
  /** The refund of ours that the report answers. */
  requested: ShopRefund | undefined;
  /** Null: the order has ended or is ending, or another payment pays it. */
  basis: RefundBasis | null;
  /** The units that the buyer no longer gets. */
  items: ItemQuantity[];
}

/** What a report has returned beyond the refunds that we requested. */
interface Returned {
  amount: number;
  refundId: string | null;
  endsOrder: boolean;
}

/** Books the refunds that shops report. The money has already moved, so nothing here refuses. */
@Injectable()
export class ShopRefunds {
  constructor(
    private readonly reports: ReportedRefundStore,
    private readonly statement: OutsideMoneyStore,
    private readonly refunds: RefundStore,
    private readonly notes: NoteRefunds,
    private readonly credits: RefundCredits,
    private readonly orders: OrderStore,
    private readonly units: DropUnits,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /** Books the stored reports of a payment whose capture has been handled. Call it under the lane's lock. */
  async bookAll(tx: Transaction, sale: SaleCopy, paymentId: string): Promise<void> {
    for (const { report } of await this.reports.takeUnbooked(tx, paymentId))
      await this.book(tx, sale, paymentId, report);
  }

  private async book(tx: Transaction, sale: SaleCopy, paymentId: string, report: RefundReport): Promise<void> {
    const { rid, pays } = await readPaymentMoney(tx, paymentId);
    const order = (await this.orders.lock(tx, rid))!;
    const payment = (await this.statement.find(paymentId, tx))!;
    const refunds = await refundsOf(tx, paymentId);
    const requested = requestedOf(report, refunds);
    const basis = pays && isLive(order) ? await readRefundBasis(tx, order) : null;
    const items = basis ? unitsNamed(basis, report, requested?.items ?? []) : [];
    const booking = { report, order, sale, payment, requested, basis, items };

    let amount = amountOf(booking, refunds);
    const isShort = requested?.state === 'WAITING' && amount < requested.amount;
    if (requested && !isShort) {
      if (requested.state === 'WAITING' && requested.items)
        await this.units.settleWithShop(tx, rid, requested.items, report.units === 'sell');
      await this.confirm(tx, order, requested);
      amount = Math.max(0, amount - requested.amount);
    }
    await this.bookUnrequested(tx, booking, amount, isShort);
    if (pays && order.state === 'REFUNDING') {
      // This report's refund may have taken the number of the one that a review was adding.
      await reviewAgain(tx, paymentId);
      if (report.units === 'missing') await this.units.dropAll(tx, rid);
      else if (report.units === 'sell' && !report.items) await this.units.takeBackFromShop(tx, rid);
    }
    await this.announcer.changed(tx, [(await this.orders.lock(tx, rid))!]);
  }

  private async confirm(tx: Transaction, { saleId }: OrderRow, refund: ShopRefund): Promise<void> {
    const { paymentId, amount } = refund;
    await this.statement.noteReturned(tx, paymentId, { id: providerRefundId({ ...refund, failures: 0 }), amount });
    await this.notes.notify(tx, saleId, paymentId, await this.notes.made(tx, paymentId, [refund.number]));
  }

  /**
   * Books what the shop has returned on its own, up to what is left of the payment.
   * @param isShort the amount is only a part of the refund that the report answers
   */
  private async bookUnrequested(tx: Transaction, booking: Booking, reported: number, isShort: boolean): Promise<void> {
    const { report, order, payment, requested, basis } = booking;
    const { paymentId } = payment;
    const money = await readPaymentMoney(tx, paymentId);
    const kept = keptOf(money);
    // Returning everything also makes the refunds that still wait.
    const isAllBack = reported > 0 && reported >= money.taken - money.returned;
    const amount = isAllBack ? kept : reported;
    // Waiting refunds shrink by what the buyer now has of them.
    const replaces = Math.max(0, isShort ? amount : amount - kept);
    await this.refunds.shrinkWaiting(tx, paymentId, replaces, requested?.number);

    const takesRest = reported > 0 && amount - replaces >= kept && (kept > 0 || money.taken === 0);
    const isLast = takesRest && !leavesOnlyFreeUnits(booking);
    const isAboutAllUnits = report.units && !report.items && !requested && !isLast;
    const items = basis && isAboutAllUnits ? unrefundedOf(basis) : booking.items;
    const paid = !requested && report.paid && report.paid.currency !== payment.currency ? report.paid : null;
    const part = { amount, items: items.length > 0 ? items : null, isLast, paid };
    const made = amount > 0 || paid ? await this.refunds.addMade(tx, paymentId, part, 'refunded-by-shop') : null;
    if (isAllBack) await this.statement.noteReturned(tx, paymentId, null);
    else if (made)
      await this.statement.noteReturned(tx, paymentId, { id: providerRefundId({ ...made, failures: 0 }), amount });

    if (!basis) return;
    await this.settleUnits(
      tx,
      { ...booking, items },
      { amount, refundId: made && refundIdOf(made), endsOrder: isLast },
    );
    if (made && amount > 0)
      await this.notes.notify(tx, order.saleId, paymentId, [{ ...made, ...part, rid: order.rid, shipping: null }]);
  }

  /** The goods may have left without our knowledge, so only the units that the report sends back on sale are sold again. */
  private async settleUnits(
    tx: Transaction,
    booking: Booking,
    { amount, refundId, endsOrder }: Returned,
  ): Promise<void> {
    const { report, sale, items } = booking;
    const { rid } = booking.order;
    const areMissing = report.units !== 'sell';
    await this.units.refund(tx, rid, {
      items,
      cause: 'refund',
      causeId: refundId,
      areMissing,
      areBackInShop: !areMissing,
    });
    if (endsOrder) {
      if (areMissing || report.items) await this.units.dropAll(tx, rid);
      else await this.units.takeBackFromShop(tx, rid);
      await this.units.ending.begin(tx, sale.saleId, [rid], 'refunded-by-shop', sale.state === 'WITHDRAWN');
    }
    const returned = items.length > 0 ? { items } : { plainAmount: amount };
    await this.credits.credit(tx, rid, { refundId, ...returned, units: 'missing' });
  }
}

/** How much the report returns, in the order's currency. A report that names nothing returns everything. */
function amountOf({ report, payment, requested, basis, items }: Booking, refunds: readonly ShopRefund[]): number {
  const { paid } = report;
  if (requested && (!paid || isSameMoney(paid, requested.money))) return requested.amount;
  if (paid) return worthOf(paid, payment, refunds);
  if (!report.items) return Infinity;
  const share = basis ? itemsShare(basis, items) : 0;
  if (typeof share !== 'number') throw new Error(share.detail);
  return share;
}

/** An order goes on without money if the report names everything that cost something, and leaves the buyer a free ticket or gift. */
function leavesOnlyFreeUnits({ basis, items }: Booking): boolean {
  if (!basis || items.length === 0) return false;
  const left = minus(unrefundedOf(basis), items);
  const isFree = ({ itemId }: ItemQuantity): boolean =>
    basis.order.items.some((item) => item.itemId === itemId && item.price.amount === 0);
  return left.length > 0 && left.every(isFree);
}

const refundsOf = (tx: Transaction, paymentId: string): Promise<ShopRefund[]> =>
  tx.query(
    `SELECT r.payment_id AS "paymentId", r.number, r.rid, r.amount::float8 AS amount, r.currency, r.state, r.items,
       ${refundMoneySql} AS money FROM refund r WHERE r.payment_id = $1 ORDER BY r.number`,
    [paymentId],
  );

import { because, moneyText, refuseField, type Actor, type Money, type Refusal, type View } from '@floodgate/contracts';
import { providerRefundId, refundIdOf, refundKeyOf, type ProviderPayment } from '@floodgate/payment-providers';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { refundIdSql, refundMoneySql } from '../../purchase/money/payment-money.js';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { publicState } from '../../purchase/order/order-transitions.js';
import { OutsideMoneyStore, shopPaymentId } from '../money-records/outside-money.store.js';
import { RefundStore, type RefundRow } from '../money-records/refund.store.js';
import { ReplacedPaymentStore } from '../money-records/replaced-payment.store.js';
import { reviewAgain } from '../money-records/review-again.js';
import { outsideName, paymentOf } from '../provider/outside-provider.js';
import { isSameMoney } from './refund-report.js';
import { ReportedRefundStore, type MoneyReport } from './reported-refund.store.js';

type Report = MoneyReport & { paymentId: string };

/** What the statement contains after a report. */
export interface Recorded {
  paymentId: string;
  /** Null: a refund has overtaken the report of its payment. */
  payment: ProviderPayment | null;
}

/** Writes what shops report about their own payments. Call it under the lane's lock. */
@Injectable()
export class ShopMoney {
  constructor(
    private readonly database: Database,
    private readonly records: OutsideMoneyStore,
    private readonly refunds: RefundStore,
    private readonly replaced: ReplacedPaymentStore,
    private readonly acts: AdminActs,
    private readonly reports: ReportedRefundStore,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /**
   * Adds a payment to the statement, or stores the report of a refund for `ShopRefunds`. Repeated reports change nothing.
   * Refusal: INVALID_REQUEST.
   */
  async record(tx: Transaction, actor: Actor, order: OrderRow, report: MoneyReport): Promise<Recorded | Refusal> {
    const { reference } = report;
    const paymentId = (await this.records.idOf(tx, order, reference)) ?? shopPaymentId(order.rid, reference);
    const refusal =
      report.state === 'captured'
        ? await this.taken(tx, actor, order, { ...report, paymentId })
        : await this.returned(tx, actor, order, { ...report, paymentId });
    if (refusal) return refusal;
    const money = await this.records.find(paymentId, tx);
    return { paymentId, payment: money && paymentOf(money) };
  }

  /**
   * Records a refund that staff have settled for the shop. It is then the same refund as one that the shop reports, so a later report
   * changes nothing. Null: the shop did not take this payment.
   */
  async settle(tx: Transaction, refund: RefundRow): Promise<{ payment: ProviderPayment; refundId: string } | null> {
    const { paymentId, amount } = refund;
    const refundId = atProvider(refundIdOf(refund));
    await this.records.noteReturned(tx, paymentId, { id: refundId, amount });
    const money = await this.records.find(paymentId, tx);
    return money && { payment: paymentOf(money), refundId };
  }

  /** The money after a report was handled, and its order. This is the new order, if late money has bought the units again. */
  async view(order: OrderRow, paymentId: string): Promise<View.ReportedMoneyView> {
    const [row] = await this.database.query<
      Pick<OrderRow, 'rid' | 'state' | 'payBy'> & {
        money: 'CAPTURED' | 'REFUNDED';
        refunds: { id: string; amount: Money }[];
      }
    >(
      `SELECT o.rid, o.state, o.pay_by AS "payBy", p.state AS money, coalesce((
          SELECT json_agg(json_build_object('id', ${refundIdSql}, 'amount', ${refundMoneySql}) ORDER BY r.created_at)
          FROM refund r JOIN payment q USING (payment_id) WHERE q.sale_id = p.sale_id AND q.rid = p.rid
            AND q.provider = '${outsideName}' AND r.state = 'WAITING'), '[]') AS refunds
       FROM payment p JOIN orders o USING (sale_id, rid) WHERE p.payment_id = $1`,
      [paymentId],
    );
    const { rid } = order;
    if (!row)
      return {
        orderId: rid,
        paymentId,
        state: publicState(order.state, order.payBy),
        money: 'UNREPORTED',
        refunds: [],
      };
    const { rid: orderId, state, payBy, money, refunds } = row;
    const replaces = orderId === rid ? {} : { replaces: rid };
    return { orderId, paymentId, state: publicState(state, payBy), money, refunds, ...replaces };
  }

  private async taken(
    tx: Transaction,
    { accountId }: Actor,
    order: OrderRow,
    { paymentId, reference, paid }: Report,
  ): Promise<Refusal | null> {
    const { saleId, rid, state, amount, currency } = order;
    const after = { payment: paymentId, reference, ...(paid ? { paid: moneyText(paid) } : {}) };
    const known = await this.records.find(paymentId, tx);
    if (!known) {
      const money = { paymentId, saleId, orderId: rid, amount, currency, reference, reportedBy: accountId };
      // Without an open payment, the order could end before the capture is handled.
      const isOpen = state === 'PENDING';
      if (isOpen) await this.replaced.replaceLive(tx, [order]);
      await this.records.addAll(tx, [{ ...money, paid: paid ?? null }], isOpen ? 'OPEN' : 'CLOSED');
      await this.acts.note(tx, { ...actOf(accountId, rid), action: 'report-payment', before: { state }, after });
      return null;
    }
    const before = known.paid ?? known;
    if (!paid || isSameMoney(before, paid)) return null;
    if (!(await this.records.addPaid(tx, paymentId, paid)))
      return refuseField('/paid', because('payment-reported-otherwise', { reported: moneyText(before) }));
    await reviewAgain(tx, paymentId);
    await this.announcer.changed(tx, [order]);
    await this.acts.note(tx, { ...actOf(accountId, rid), action: 'report-payment', before: { state }, after });
    return null;
  }

  private async returned(
    tx: Transaction,
    { accountId }: Actor,
    { saleId, rid, state }: OrderRow,
    { paymentId, refundId, paid, items, units }: Report,
  ): Promise<Refusal | null> {
    const found = refundId ? await this.refunds.find(tx, refundKeyOf(refundId)) : null;
    const requested = found?.paymentId === paymentId ? found : null;
    const ownId = requested ? undefined : refundId;
    // A mistyped ID must not pass for a full refund.
    if (ownId && !paid && !items) return refuseField('/refundId', 'refund-not-of-payment');
    const facts = { ...(paid && { paid }), ...(items && { items }), ...(units && { units }) };
    const report = {
      ...facts,
      ...(requested && { number: requested.number }),
      ...(!refundId && { isUnnamed: true as const }),
    };
    if (!(await this.reports.add(tx, { saleId, paymentId }, report, ownId))) return null;
    const money = paid ?? requested;
    const after = {
      payment: paymentId,
      ...(items && { items }),
      ...(units && { units }),
      returned: money ? moneyText(money) : items ? 'the items' : 'all',
    };
    await this.acts.note(tx, { ...actOf(accountId, rid), action: 'report-refund', before: { state }, after });
    return null;
  }
}

const atProvider = (refundId: string): string => providerRefundId({ ...refundKeyOf(refundId), failures: 0 });
const actOf = (accountId: string, subject: string) => ({ accountId, subject, reason: null });

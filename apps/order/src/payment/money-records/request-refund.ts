import { storedRefundReasons } from '@floodgate/contracts';
import type { RefundKey } from '@floodgate/payment-providers';
import { Database, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { readPayingPayments } from '../../purchase/money/paying-payment.js';
import { moneySql } from '../../purchase/money/payment-money.js';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { notifyPartner } from '../../purchase/order/notify-partner.js';
import { RefundStore } from './refund.store.js';

/** Requests refunds of money that its order cannot use, and notifies the buyers. */
@Injectable()
export class RequestRefund {
  constructor(
    private readonly database: Database,
    private readonly refunds: RefundStore,
    private readonly orders: OrderStore,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /** @param payments captured, of one sale; payments whose refund was requested before are skipped */
  async request(
    tx: Transaction,
    saleId: string,
    payments: readonly { paymentId: string; rid: string }[],
    reason: string,
  ): Promise<void> {
    const requested = await this.refunds.request(
      tx,
      payments.map((payment) => payment.paymentId),
      reason,
    );
    if (requested.size === 0) return;
    const money = await tx.query<{ rid: string; taken: number }>(
      `SELECT p.rid, m.taken FROM payment p JOIN ${moneySql} WHERE p.payment_id = ANY ($1::text[])`,
      [texts([...requested])],
    );
    const taken = new Map(money.map((one) => [one.rid, one.taken]));
    await this.announcer.returned(tx, saleId, await this.orders.read(tx, saleId, [...taken.keys()]), taken);
  }

  /** Requests the refund of what a payment has more than its order costs. Call it under the lane's lock. */
  async requestSurplus(tx: Transaction, order: OrderRow): Promise<void> {
    const money = (await readPayingPayments(tx, [order])).get(order.rid)!;
    const amount = Math.min(money.amount, money.taken) - order.amount;
    if (amount <= 0) return;
    const reason = storedRefundReasons['price-lowered'];
    await this.refunds.requestPart(tx, money.paymentId, { amount, items: null, isLast: false }, reason);
  }

  /** Only the shop or its sales partner can return this money. The refund waits for their report. */
  async leaveToShop(refund: RefundKey, why: string): Promise<void> {
    await this.database.transaction(async (tx) => {
      const order = await this.refunds.leaveToShop(tx, refund, why);
      if (!order) return;
      await this.announcer.refundWanted(tx, order.saleId, await this.orders.read(tx, order.saleId, [order.rid]));
      await notifyPartner(tx, order.rid);
    });
  }
}

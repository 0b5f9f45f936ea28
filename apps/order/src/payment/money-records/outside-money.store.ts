import { createHash } from 'node:crypto';
import type { Money } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { takenSql } from '../../purchase/money/payment-money.js';
import type { OrderRef } from './payment.store.js';

/** A payment that a shop took itself. Amounts in minor units of `currency`. */
export interface OutsideMoney {
  paymentId: string;
  orderId: string;
  /** The price of the order. */
  amount: number;
  currency: string;
  /** How much of the price went back. Once all is back, it equals `amount`, whatever the buyer has really paid. */
  returned: number;
  /** How much went back of what the buyer paid beyond the price. Each refund returns this money first. */
  returnedSurplus: number;
  /** The refunds that are made, as `providerRefundId` names them. */
  refunds: string[];
  /** What the buyer really paid, for example less because of a subsidy. Null: the price. */
  paid: Money | null;
}

/** A payment as the shop's server reports it. */
export interface ReportedMoney extends Omit<OutsideMoney, 'returned' | 'returnedSurplus' | 'refunds'> {
  saleId: string;
  /** The shop's own number of the payment. */
  reference: string;
  reportedBy: string;
}

const columns = `payment_id AS "paymentId", order_id AS "orderId", amount::float8 AS amount, currency, returned::float8 AS returned,
  returned_surplus::float8 AS "returnedSurplus", refunds, paid`;
const pageSize = 500;

/** Follows from the shop's reference, so that a repeated report finds the same payment. */
export const shopPaymentId = (rid: string, reference: string): string =>
  `shop-${createHash('sha256').update(`${rid}\n${reference}`).digest('base64url').slice(0, 22)}`;

/** The statement of the money that shops took and returned themselves. */
@Injectable()
export class OutsideMoneyStore {
  constructor(private readonly database: Database) {}

  async find(paymentId: string, from: Transaction | Database = this.database): Promise<OutsideMoney | null> {
    const [row] = await from.query<OutsideMoney>({
      name: 'outside-money-find',
      text: `SELECT ${columns} FROM outside_money WHERE payment_id = $1`,
      values: [paymentId],
    });
    return row ?? null;
  }

  /**
   * The payment of this order that has the shop's reference. Late money keeps its id when it moves to a new order. After an erasure, only
   * the id still follows from the reference.
   */
  async idOf(tx: Transaction, { saleId, rid }: OrderRef, reference: string): Promise<string | null> {
    const rows = await tx.query<{ paymentId: string; orderId: string; reference: string }>({
      name: 'outside-money-id',
      text: `SELECT p.payment_id AS "paymentId", m.order_id AS "orderId", m.reference FROM payment p,
          LATERAL (SELECT order_id, reference FROM outside_money WHERE payment_id = p.payment_id OFFSET 0) AS m
        WHERE p.sale_id = $1 AND p.rid = $2 ORDER BY p.pays DESC`,
      values: [saleId, rid],
    });
    const found = rows.find(
      (row) => row.reference === reference || row.paymentId === shopPaymentId(row.orderId, reference),
    );
    return found?.paymentId ?? null;
  }

  /** The shop's reference of the payment that paid for an order. Null if a provider took that payment, and undefined if there is none. */
  async payingReferenceOf({ saleId, rid }: OrderRef): Promise<string | null | undefined> {
    const [row] = await this.database.query<{ reference: string | null }>(
      `SELECT (SELECT reference FROM outside_money WHERE payment_id = p.payment_id) AS reference
       FROM payment p WHERE p.sale_id = $1 AND p.rid = $2 AND p.pays`,
      [saleId, rid],
    );
    return row?.reference;
  }

  /**
   * Adds payments to this book and to our payments, before their captures are handled. If this process dies in between, the poller asks
   * about them.
   * @param all of one sale
   * @param state OPEN: the order waits for its payment, and cannot end before the capture is handled
   */
  async addAll(tx: Transaction, all: readonly ReportedMoney[], state: 'OPEN' | 'CLOSED'): Promise<void> {
    await tx.query({
      name: 'outside-money-add',
      text: `WITH added AS (
          INSERT INTO outside_money (payment_id, order_id, amount, currency, paid, reference, reported_by)
          SELECT * FROM json_to_recordset($1) AS n ("paymentId" text, "orderId" text, amount bigint, currency text,
            paid jsonb, reference text, "reportedBy" text)
          ON CONFLICT DO NOTHING RETURNING payment_id, order_id, amount, currency)
        INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, expires_at)
        SELECT payment_id, $2, order_id, 'outside', amount, currency, $3, clock_timestamp() FROM added`,
      values: [JSON.stringify(all), all[0]?.saleId, state],
    });
  }

  /** Adds the amount to a payment that was reported without one. False: it has one, or a refund already relies on the price. */
  async addPaid(tx: Transaction, paymentId: string, paid: Money): Promise<boolean> {
    const rows = await tx.query(
      `UPDATE outside_money SET paid = $2 WHERE payment_id = $1 AND paid IS NULL
         AND NOT EXISTS (SELECT FROM refund WHERE payment_id = $1) RETURNING payment_id`,
      [paymentId, JSON.stringify(paid)],
    );
    return rows.length > 0;
  }

  /**
   * Records that the shop has returned money, each refund once. False: it was recorded before.
   * @param refund null: everything was returned
   */
  async noteReturned(
    tx: Transaction,
    paymentId: string,
    refund: { id: string; amount: number } | null,
  ): Promise<boolean> {
    const rows = await tx.query({
      name: 'outside-money-returned',
      text: `UPDATE outside_money b SET refunds = refunds || $2::text[], returned_at = clock_timestamp(), (returned, returned_surplus) = (
          SELECT CASE WHEN b.returned + b.returned_surplus + $3::bigint < taken THEN b.returned + $3 - of_surplus ELSE b.amount END,
            b.returned_surplus + of_surplus
          FROM (SELECT ${takenSql} AS taken FROM payment p WHERE p.payment_id = $1) AS t,
            LATERAL (SELECT least($3, greatest(0, taken - b.amount - b.returned_surplus)) AS of_surplus) AS s)
        WHERE payment_id = $1 AND returned < amount AND NOT refunds && $2::text[] RETURNING payment_id`,
      values: [paymentId, refund ? [refund.id] : [], refund?.amount ?? null],
    });
    return rows.length > 0;
  }

  /** The payments of all orders whose id starts with the prefix. */
  async *ofOrders(prefix: string): AsyncIterable<OutsideMoney> {
    yield* this.pages(`order_id >= $2 AND order_id < $2 || '~'`, [prefix]);
  }

  /** The payments that were taken or returned within this time. */
  async *moved(from: Date, until: Date): AsyncIterable<OutsideMoney> {
    yield* this.pages('(taken_at >= $2 AND taken_at < $3 OR returned_at >= $2 AND returned_at < $3)', [from, until]);
  }

  private async *pages(where: string, values: readonly unknown[]): AsyncIterable<OutsideMoney> {
    for (let after = ''; ;) {
      const rows = await this.database.query<OutsideMoney>(
        `SELECT ${columns} FROM outside_money WHERE payment_id > $1 AND ${where} ORDER BY payment_id LIMIT ${pageSize}`,
        [after, ...values],
      );
      yield* rows;
      if (rows.length < pageSize) return;
      after = rows.at(-1)!.paymentId;
    }
  }
}

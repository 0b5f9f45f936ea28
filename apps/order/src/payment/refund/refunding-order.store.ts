import type { ReleaseReason } from '@floodgate/contracts';
import { Database, stateIs, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { moneySql, payingPaymentSql } from '../../purchase/money/payment-money.js';
import { isSettledSql, refundRestSql } from '../money-records/refund.store.js';

export interface RefundingOrder {
  saleId: string;
  rid: string;
  reason: ReleaseReason;
  /** `next_attempt_at` as it was read, in text because a `Date` would lose the microseconds. */
  dueAt: string;
}

/** Those of the orders `$1`, `$2` that are still in REFUNDING, as `o`. Each is looked up by its key. */
const ordersSql = `unnest($1::text[], $2::text[]) AS w (sale_id, rid) JOIN LATERAL (
  SELECT * FROM orders WHERE sale_id = w.sale_id AND rid = w.rid AND ${stateIs('state', 'REFUNDING')} OFFSET 0) AS o ON true`;

const keysOf = (orders: readonly RefundingOrder[]): [string, string] => [
  texts(orders.map(({ saleId }) => saleId)),
  texts(orders.map(({ rid }) => rid)),
];

/** Orders in REFUNDING. `next_attempt_at` says when one is due for a review: when it gets that state, and after `reviewAgain`. */
@Injectable()
export class RefundingOrderStore {
  constructor(private readonly database: Database) {}

  due(limit: number): Promise<RefundingOrder[]> {
    return this.database.query<RefundingOrder>({
      name: 'refunding-due',
      text: `SELECT sale_id AS "saleId", rid, reason, next_attempt_at::text AS "dueAt" FROM orders
        WHERE state = 'REFUNDING' AND next_attempt_at <= statement_timestamp() ORDER BY next_attempt_at LIMIT $1`,
      values: [limit],
    });
  }

  /** Requests refunds of the money that no refund returns yet. */
  async requestRefunds(orders: readonly RefundingOrder[]): Promise<void> {
    const payments = `${ordersSql} JOIN ${payingPaymentSql} JOIN ${moneySql} WHERE p.state = 'CAPTURED'`;
    await this.database.query({
      name: 'refunding-request',
      text: `${refundRestSql('o.reason', 'WAITING', payments)} ORDER BY p.payment_id ON CONFLICT DO NOTHING`,
      values: keysOf(orders),
    });
  }

  /**
   * Those orders whose payment was refunded already, or that cost nothing. Also those whose buyers got a part of the money in another way,
   * because the provider then never reports that it has returned everything.
   */
  async paidBack(orders: readonly RefundingOrder[]): Promise<RefundingOrder[]> {
    await this.database.query({
      name: 'refunding-note-paid-back',
      text: `UPDATE payment p SET state = 'REFUNDED', updated_at = clock_timestamp()
        WHERE ${stateIs('p.state', 'CAPTURED')} AND p.payment_id = ANY (ARRAY(
          SELECT p.payment_id FROM ${ordersSql} JOIN ${payingPaymentSql} JOIN ${moneySql} WHERE ${isSettledSql}))`,
      values: keysOf(orders),
    });
    const rows = await this.database.query<{ rid: string }>({
      name: 'refunding-paid-back',
      text: `SELECT o.rid FROM ${ordersSql} LEFT JOIN ${payingPaymentSql} WHERE p.state = 'REFUNDED' OR o.amount = 0`,
      values: keysOf(orders),
    });
    const rids = new Set(rows.map(({ rid }) => rid));
    return orders.filter(({ rid }) => rids.has(rid));
  }

  /**
   * Schedules the next review, and returns for how many orders. An order that is locked, or was made due again since it was read, stays
   * due, because this review may have missed a change.
   */
  async putOff(orders: readonly RefundingOrder[], delaySeconds: number): Promise<number> {
    if (orders.length === 0) return 0;
    const rows = await this.database.query({
      name: 'refunding-put-off',
      text: `UPDATE orders SET next_attempt_at = clock_timestamp() + make_interval(secs => $4) WHERE ctid = ANY (ARRAY(
          SELECT o.ctid FROM unnest($1::text[], $2::text[], $3::timestamptz[]) AS w (sale_id, rid, due_at), LATERAL (
            SELECT ctid FROM orders WHERE sale_id = w.sale_id AND rid = w.rid AND next_attempt_at = w.due_at
            FOR NO KEY UPDATE SKIP LOCKED) AS o)) RETURNING rid`,
      values: [...keysOf(orders), texts(orders.map(({ dueAt }) => dueAt)), delaySeconds],
    });
    return rows.length;
  }
}

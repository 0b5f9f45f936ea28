import type { View } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { moneySql, payingPaymentSql } from '../../../purchase/money/payment-money.js';
import { liveSql } from '../../../purchase/money/payment-states.js';
import { isRefundedByItemSql, orderLinesSql } from '../../../purchase/order/order-lines-sql.js';
import { orderColumns, type OrderRow } from '../../../purchase/order/order-row.js';

/** States that a withdrawal has to change: unpaid orders are closed, paid ones refunded. */
const openStates = ['PENDING', 'STUCK', 'CLOSING', 'PAID', 'FULFILLED'] as const;

/** The statement reads the lines and the money of every order of a sale. */
const fatesTimeoutMs = 30_000;

export interface WithdrawnSale {
  saleId: string;
  lanes: number;
  /** The buyers who keep their orders were told so. */
  isNotified: boolean;
}

export interface OpenOrder {
  rid: string;
  state: (typeof openStates)[number];
  /** A payment is open at the provider and must be closed there first. */
  paying: boolean;
}

/** The orders that a withdrawal treats alike. */
export interface OrdersWithFate {
  fate: 'cancelled' | 'refunded' | 'partlyRefunded' | 'kept';
  count: number;
  rids: string[];
  /** The money that is not refunded yet, and the part of it that the shop has taken itself. */
  rest: number;
  restAtShop: number;
}

/**
 * What the buyer of the paid order `o` has, as `k`. `keeps`: goods have left, or codes were issued, so the order does not end; unless
 * the provider has returned the money. `owes`: some goods have not left.
 */
const keptSql = `LEFT JOIN LATERAL (
  SELECT bool_or(l.out > 0 OR l.issued > 0 AND l.owed > 0) AND NOT EXISTS (SELECT FROM payment p
      WHERE p.sale_id = o.sale_id AND p.rid = o.rid AND p.pays AND p.state = 'REFUNDED' AND NOT ${isRefundedByItemSql}) AS keeps,
    bool_or(l.kind = 'goods' AND l.owed > 0) AS owes, bool_or(l.kind = 'goods' AND l.out > 0) AS shipped
  FROM ${orderLinesSql} AS l WHERE o.state IN ('PAID', 'FULFILLED')) AS k ON true`;
/** Whether the buyer has paid for a delivery that will not happen, and has not got the fee back. */
const owesFeeSql = `CASE WHEN o.shipping > 0 AND NOT k.shipped THEN EXISTS (SELECT FROM payment p JOIN ${moneySql}
  WHERE p.sale_id = o.sale_id AND p.rid = o.rid AND p.pays AND m.returned + m.waiting < m.taken
    AND NOT EXISTS (SELECT FROM refund r WHERE r.payment_id = p.payment_id AND r.shipping IS NOT NULL)) ELSE false END`;
/** Whether the order stays as it is. */
const isKeptSql = `coalesce(k.keeps AND NOT k.owes AND NOT ${owesFeeSql}, false)`;

/** Orders and progress of withdrawn sales. */
@Injectable()
export class SaleWithdrawalStore {
  constructor(private readonly database: Database) {}

  /** Withdrawn sales that may still have open orders. */
  async unfinished(): Promise<WithdrawnSale[]> {
    return this.database.query(
      `SELECT sale_id AS "saleId", lanes, withdrawal_told AS "isNotified" FROM sale
       WHERE state = 'WITHDRAWN' AND NOT withdrawal_done ORDER BY sale_id`,
    );
  }

  /** A page of open orders, sorted by id. Includes orders in CLOSING, because they may still turn out to be paid. */
  async open(saleId: string, after: string, limit: number): Promise<OpenOrder[]> {
    return this.database.page<OpenOrder>(
      `SELECT o.rid, o.state, EXISTS (SELECT 1 FROM payment p WHERE p.sale_id = o.sale_id AND p.rid = o.rid AND ${liveSql}) AS paying
       FROM orders o ${keptSql} WHERE o.sale_id = $1 AND o.rid > $2 AND o.state = ANY($3) AND NOT ${isKeptSql} ORDER BY o.rid LIMIT $4`,
      [saleId, after, openStates, limit],
    );
  }

  /** OFFSET 0 makes Postgres read the index of unfinished orders instead of the whole sale. */
  async hasClosingOrders(saleId: string): Promise<boolean> {
    const rows = await this.database.query(
      `SELECT FROM (SELECT sale_id FROM orders WHERE state = 'CLOSING' OFFSET 0) AS o WHERE sale_id = $1 LIMIT 1`,
      [saleId],
    );
    return rows.length > 0;
  }

  /** A page of the orders whose buyers keep what they have, sorted by id. */
  async kept(saleId: string, after: string, limit: number): Promise<OrderRow[]> {
    return this.database.page<OrderRow>(
      `SELECT ${orderColumns} FROM orders o ${keptSql} WHERE o.sale_id = $1 AND o.rid > $2 AND ${isKeptSql} ORDER BY o.rid LIMIT $3`,
      [saleId, after, limit],
    );
  }

  /** Those of the locked orders whose buyers keep something. */
  async keeping(tx: Transaction, saleId: string, rids: readonly string[]): Promise<Set<string>> {
    const rows = await tx.query<{ rid: string }>(
      `SELECT o.rid FROM unnest($2::text[]) AS w (rid)
       JOIN LATERAL (SELECT * FROM orders WHERE sale_id = $1 AND rid = w.rid OFFSET 0) AS o ON true
       ${keptSql} WHERE k.keeps`,
      [saleId, rids],
    );
    return new Set(rows.map(({ rid }) => rid));
  }

  /**
   * Groups the orders by the conditions of `open` and `keeping`.
   * @param ridsMax does not apply to partly refunded orders, because each of them needs its own calculation
   */
  async fates(tx: Transaction, saleId: string, ridsMax: number): Promise<OrdersWithFate[]> {
    return tx.queryLong<OrdersWithFate>(
      `SELECT fate, count(*)::int AS count,
         (array_agg(rid ORDER BY rid))[1:CASE fate WHEN 'partlyRefunded' THEN count(*)::int ELSE $3 END] AS rids,
         coalesce(sum(rest), 0)::bigint AS rest, coalesce(sum(rest) FILTER (WHERE provider = 'outside'), 0)::bigint AS "restAtShop"
       FROM (SELECT o.rid, p.provider, m.taken - m.returned - m.waiting AS rest,
           CASE WHEN o.state NOT IN ('PAID', 'FULFILLED') THEN 'cancelled' WHEN ${isKeptSql} THEN 'kept'
             WHEN k.keeps THEN 'partlyRefunded' ELSE 'refunded' END AS fate
         FROM orders o ${keptSql} LEFT JOIN ${payingPaymentSql} JOIN ${moneySql}
         WHERE o.sale_id = $1 AND o.state = ANY($2)) AS mine GROUP BY fate`,
      [saleId, openStates, ridsMax],
      fatesTimeoutMs,
    );
  }

  /** The lines of an order have changed, so the withdrawal must look at the sale again. */
  async reopen(tx: Transaction, saleId: string): Promise<void> {
    await tx.query('UPDATE sale SET withdrawal_done = false WHERE sale_id = $1', [saleId]);
  }

  /** Looks once more for open orders, after it has locked the row that `reopen` changes. So no change is overlooked. */
  async noteDone(saleId: string): Promise<void> {
    await this.database.transaction(async (tx) => {
      await tx.query('UPDATE sale SET withdrawal_told = true WHERE sale_id = $1', [saleId]);
      await tx.query(
        `UPDATE sale SET withdrawal_done = true WHERE sale_id = $1
           AND NOT EXISTS (SELECT FROM orders o ${keptSql} WHERE o.sale_id = $1 AND o.state = ANY($2) AND NOT ${isKeptSql})`,
        [saleId, openStates],
      );
    });
  }

  /** Counts the sale's orders by state. */
  async progress(saleId: string): Promise<View.SaleWithdrawalView> {
    const rows = await this.database.query<Omit<View.SaleWithdrawalView, 'saleId' | 'done'>>(
      `SELECT count(*) FILTER (WHERE state = ANY($2) AND NOT kept)::int AS open,
         count(*) FILTER (WHERE state = 'REFUNDING' OR kept AND waits)::int AS refunding,
         count(*) FILTER (WHERE state = 'CLOSED')::int AS closed, count(*) FILTER (WHERE kept AND NOT waits)::int AS fulfilled,
         count(*) FILTER (WHERE kept AND NOT waits AND shipped)::int AS shipped, count(*)::int AS total
       FROM (SELECT o.state, ${isKeptSql} AS kept, k.shipped,
           o.rid IN (SELECT rid FROM refund WHERE sale_id = $1 AND state = 'WAITING' AND is_part AND reason = 'sale-withdrawn') AS waits
         FROM orders o ${keptSql} WHERE o.sale_id = $1) AS mine`,
      [saleId, openStates],
    );
    const counts = rows[0]!;
    return { saleId, ...counts, done: counts.open === 0 && counts.refunding === 0 };
  }
}

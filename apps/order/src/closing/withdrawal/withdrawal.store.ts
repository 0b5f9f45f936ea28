import type { View } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { hasLineSql } from '../../lines/lines.sql.js';
import { orderColumns, type OrderRow } from '../../purchase/order/order.row.js';
import { liveSql } from '../../payment/payment.store.js';

/** States that a withdrawal has to change: unpaid orders are closed, paid ones refunded. */
export const openStates = ['PENDING', 'STUCK', 'CLOSING', 'PAID', 'FULFILLED'] as const;

export interface OpenOrder {
  rid: string;
  state: (typeof openStates)[number];
  /** A payment is open at the provider and must be closed there first. */
  paying: boolean;
}

const isShippedSql = hasLineSql(`l.kind = 'goods' AND l.out > 0`);

/**
 * Whether an order stays as it is, because its buyer keeps the vouchers or the goods in the parcel. If the provider has returned the money,
 * the withdrawal closes the order. For the table `orders` with the alias o.
 */
const isKeptSql = `((o.state = 'FULFILLED' AND EXISTS (SELECT FROM code c WHERE c.owner = o.rid) OR o.state IN ('PAID', 'FULFILLED') AND ${isShippedSql})
  AND NOT EXISTS (SELECT FROM payment p WHERE p.sale_id = o.sale_id AND p.rid = o.rid AND p.pays AND p.state = 'REFUNDED'))`;

/** Orders and progress of withdrawn sales. */
@Injectable()
export class WithdrawalStore {
  constructor(private readonly database: Database) {}

  /** Withdrawn sales that may still have open orders. */
  async unfinished(): Promise<{ saleId: string; lanes: number }[]> {
    return this.database.query(
      `SELECT sale_id AS "saleId", lanes FROM sale WHERE state = 'WITHDRAWN' AND NOT withdrawal_done ORDER BY sale_id`,
    );
  }

  /** A page of open orders, sorted by id. Includes orders in CLOSING, because they may still turn out to be paid. */
  async open(saleId: string, after: string, limit: number): Promise<OpenOrder[]> {
    return this.database.page<OpenOrder>(
      `SELECT o.rid, o.state, EXISTS (SELECT 1 FROM payment p WHERE p.sale_id = o.sale_id AND p.rid = o.rid AND ${liveSql}) AS paying
       FROM orders o WHERE o.sale_id = $1 AND o.rid > $2 AND o.state = ANY($3) AND NOT ${isKeptSql} ORDER BY o.rid LIMIT $4`,
      [saleId, after, openStates, limit],
    );
  }

  /** A page of the orders whose buyers keep what they have, sorted by id. */
  async kept(saleId: string, after: string, limit: number): Promise<OrderRow[]> {
    return this.database.page<OrderRow>(
      `SELECT ${orderColumns} FROM orders o WHERE o.sale_id = $1 AND o.rid > $2 AND ${isKeptSql} ORDER BY o.rid LIMIT $3`,
      [saleId, after, limit],
    );
  }

  /** Locks these orders, and returns those that were shipped. */
  async lockShipped(tx: Transaction, saleId: string, rids: readonly string[]): Promise<Set<string>> {
    const ofOrders = 'FROM orders o WHERE o.sale_id = $1 AND o.rid = ANY ($2::text[])';
    await tx.query(`SELECT ${ofOrders} ORDER BY o.rid FOR UPDATE`, [saleId, rids]);
    const rows = await tx.query<{ rid: string }>(`SELECT o.rid ${ofOrders} AND ${isShippedSql}`, [saleId, rids]);
    return new Set(rows.map(({ rid }) => rid));
  }

  async noteDone(saleId: string): Promise<void> {
    await this.database.query('UPDATE sale SET withdrawal_done = true WHERE sale_id = $1', [saleId]);
  }

  /** Counts the sale's orders by state. */
  async progress(saleId: string): Promise<View.WithdrawalView> {
    const rows = await this.database.query<Omit<View.WithdrawalView, 'saleId' | 'done'>>(
      `SELECT count(*) FILTER (WHERE state = ANY($2) AND NOT kept)::int AS open, count(*) FILTER (WHERE state = 'REFUNDING')::int AS refunding,
         count(*) FILTER (WHERE state = 'CLOSED')::int AS closed, count(*) FILTER (WHERE kept)::int AS fulfilled,
         count(*) FILTER (WHERE kept AND shipped)::int AS shipped, count(*)::int AS total
       FROM (SELECT o.state, ${isKeptSql} AS kept, ${isShippedSql} AS shipped FROM orders o WHERE o.sale_id = $1) AS mine`,
      [saleId, openStates],
    );
    const counts = rows[0]!;
    return { saleId, ...counts, done: counts.open === 0 && counts.refunding === 0 };
  }
}

import { personSql, type PersonalRecords, type PlaceOf } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { moneyWaitsSql } from '../../lines/lines.sql.js';
import { OrderAnnouncer } from '../../purchase/order/order.announcer.js';
import { orderColumns, type OrderRow } from '../../purchase/order/order.row.js';

export interface PersonOrder {
  saleId: string;
  lane: number;
  rid: string;
}

/** Why a person cannot be erased yet. */
export type Hindrance = 'sale-running' | 'order-open' | 'refund-under-way' | 'dead-letter-waiting' | 'settling';

const ofOrders = '(t.sale_id, t.rid) IN (SELECT sale_id, rid FROM orders WHERE account_id = $1)';
const inBody = `strpos(encode(t.body, 'escape'), '"' || $1 || '"') > 0`;

/**
 * For each place with personal data: the rows of an account, and how an erasure changes them. `$1`: the account, `$2`:
 * its pseudonym. The orders come last, because the other rows are found by them.
 */
const places: Record<PlaceOf<'order'>, { where: string; erase: string }> = {
  'orders.account_usage': {
    where: `t.account_id = ${personSql('$1')} AND t.sale_id IN (SELECT sale_id FROM orders WHERE account_id = $1)`,
    erase: 'UPDATE account_usage t SET account_id = $2',
  },
  'orders.payment': {
    where: ofOrders,
    erase: 'UPDATE payment t SET redirect_url = NULL, return_url = NULL, start_key = NULL',
  },
  'orders.wish': { where: 't.account_id = $1', erase: 'DELETE FROM wish t' },
  'orders.partner_order': {
    where: 't.account_id = $1 AND t.sale_id IN (SELECT sale_id FROM orders WHERE account_id = $1)',
    erase: 'UPDATE partner_order t SET account_id = $2',
  },
  'orders.idempotency_key': { where: 't.account_id = $1', erase: 'DELETE FROM idempotency_key t' },
  'orders.dead_letter': {
    where: inBody,
    erase: `UPDATE dead_letter t SET body = '', headers = '{}'`,
  },
  'orders.orders': {
    where: 't.account_id = $1',
    erase: `UPDATE orders t SET account_id = $2, ip_hash = '', reference = NULL`,
  },
};

/** Everything about one buyer in this service's tables. */
@Injectable()
export class PersonStore {
  constructor(
    private readonly database: Database,
    private readonly announcer: OrderAnnouncer,
  ) {}

  orders(accountId: string): Promise<PersonOrder[]> {
    return this.database.query<PersonOrder>(
      'SELECT sale_id AS "saleId", lane, rid FROM orders WHERE account_id = $1 ORDER BY sale_id, lane, rid',
      [accountId],
    );
  }

  async read(accountId: string): Promise<PersonalRecords> {
    const found: PersonalRecords = {};
    for (const [place, { where }] of entries()) {
      const rows = await this.database.query<{ row: Record<string, unknown> }>(
        `SELECT to_jsonb(t) AS row FROM ${place.split('.')[1]} t WHERE ${where}`,
        [accountId],
      );
      found[place] = rows.map(({ row }) => row);
    }
    return found;
  }

  /** What prevents an erasure, or null. If an order has just changed, messages about it may still be on their way. */
  async hindranceOf(accountId: string, from: Transaction | Database = this.database): Promise<Hindrance | null> {
    const [row] = await from.query<{ hindrance: Hindrance | null }>(
      `SELECT CASE
         WHEN bool_or(o.state IN ('PENDING', 'CLOSING', 'STUCK')) THEN 'order-open'
         WHEN bool_or(${moneyWaitsSql}) THEN 'refund-under-way'
         WHEN bool_or(s.state NOT IN ('ENDED', 'WITHDRAWN') AND s.closes_at_ms > extract(epoch FROM clock_timestamp()) * 1000) THEN 'sale-running'
         WHEN EXISTS (SELECT FROM dead_letter t WHERE t.state = 'waiting' AND ${inBody}) THEN 'dead-letter-waiting'
         WHEN bool_or(o.updated_at > clock_timestamp() - interval '1 minute') THEN 'settling'
       END AS hindrance FROM orders o JOIN sale s USING (sale_id) WHERE o.account_id = $1`,
      [accountId],
    );
    return row?.hindrance ?? null;
  }

  /** @returns what prevents the erasure (then nothing was changed), or null */
  erase(accountId: string, name: string): Promise<Hindrance | null> {
    return this.database.transaction(async (tx) => {
      const hindrance = await this.hindranceOf(accountId, tx);
      if (hindrance) return hindrance;
      for (const [, { where, erase }] of entries())
        // Every statement gets both values, and Postgres needs to know the type of each.
        await tx.query(`${erase} WHERE ${where} AND $2::text <> ''`, [accountId, name]);
      // The list of paid orders has a copy of the references.
      const erased = await tx.query<OrderRow>(`SELECT ${orderColumns} FROM orders o WHERE account_id = $1`, [name]);
      await this.announcer.changed(tx, erased);
      return null;
    });
  }
}

const entries = () => Object.entries(places) as [PlaceOf<'order'>, { where: string; erase: string }][];

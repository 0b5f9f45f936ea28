import {
  deliveryStates,
  soldPartSql,
  soldStates,
  soldSumSql,
  type Ask,
  type SoldOrder,
  type SoldSum,
} from '@floodgate/contracts';
import { Database, numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { deliverySql } from '../parcel/parcel.store.js';
import { awaitsRecipientSql } from '../recipient/recipient.store.js';

/** Selects a page of orders. Without a filter, all orders match. */
export interface SoldOrderQuery extends Pick<
  Ask<'list-sold-orders'>,
  'saleId' | 'state' | 'delivery' | 'itemId' | 'recipient' | 'paidFromMs' | 'paidUntilMs'
> {
  merchantId?: string | null;
  /** Only these orders. */
  rids?: readonly string[] | null;
  /** Only orders that have changed since then. */
  changedSince?: Date | null;
  /** The last order of the previous page. */
  after?: Position | null;
  limit: number;
}

export interface Position {
  paidAtMs: number;
  rid: string;
}

/** Later than any payment (the year 5138), and valid in Postgres and in JavaScript. */
const endOfTimeMs = 1e14;

/** The list of all orders that were ever paid. Only the parcels change `delivery`. */
@Injectable()
export class SoldOrderStore {
  constructor(private readonly database: Database) {}

  /** @param changed orders whose documents have changed, but not their versions */
  async follow(newest: readonly SoldOrder[], changed: readonly SoldOrder[]): Promise<void> {
    if (newest.length + changed.length === 0) return;
    await this.database.transaction(async (tx) => {
      await this.put(tx, newest);
      await this.put(tx, changed, true);
    });
  }

  /**
   * Adds orders of known sales, and changes those with an older version. An order may be there only once.
   * @param again also changes orders with the same version, because only their references are new
   */
  async put(tx: Transaction, orders: readonly SoldOrder[], again = false): Promise<void> {
    if (orders.length === 0) return;
    await tx.query({
      name: 'sold-order-put',
      text: `INSERT INTO sold_order (rid, sale_id, merchant_no, version, paid_at, state, items, reference, delivery)
        SELECT n.rid, s.sale_id, s.merchant_no, n.version, to_timestamp(n.paid_at_ms / 1000), n.state, n.items, n.reference,
          ${deliverySql('n.rid')}
        FROM unnest($1::text[], $2::int[], $3::float8[], $4::text[], $5::jsonb[], $6::text[]) AS n (rid, version, paid_at_ms, state, items, reference)
        JOIN sold_sale s ON s.sale_id = split_part(n.rid, '.', 1) ORDER BY n.rid
        ON CONFLICT (rid) DO UPDATE SET merchant_no = excluded.merchant_no, version = excluded.version, paid_at = excluded.paid_at,
          state = excluded.state, items = excluded.items, reference = excluded.reference, changed_at = now()
        WHERE sold_order.version < excluded.version OR ($7 AND sold_order.version = excluded.version)`,
      values: [
        texts(orders.map(({ rid }) => rid)),
        numbers(orders.map(({ version }) => version)),
        numbers(orders.map(({ paidAtMs }) => paidAtMs)),
        texts(orders.map(({ state }) => state)),
        texts(orders.map(({ items }) => JSON.stringify(items))),
        texts(orders.map(({ reference }) => reference)),
        again,
      ],
    });
  }

  /** Newest payment first. Merges the pages of each state, because an index has the orders of one state in this sequence. */
  async page({ limit, after, ...query }: SoldOrderQuery): Promise<Position[]> {
    const values: unknown[] = [
      query.state ? [query.state] : soldStates,
      query.delivery ? [query.delivery] : deliveryStates,
      after?.paidAtMs ?? endOfTimeMs,
      after?.rid ?? '',
      limit,
    ];
    const filters = filtersSql(query, values);
    return this.database.query<Position>(
      `SELECT o.rid, (extract(epoch FROM o.paid_at) * 1000)::float8 AS "paidAtMs"
       FROM unnest($1::text[]) AS s (state), unnest($2::text[]) AS d (delivery), LATERAL (
         SELECT o.rid, o.paid_at FROM sold_order o WHERE o.state = s.state AND o.delivery = d.delivery
           AND o.paid_at <= to_timestamp($3::float8 / 1000) AND (o.paid_at, o.rid) < (to_timestamp($3::float8 / 1000), $4)
           ${filters}
         ORDER BY o.paid_at DESC, o.rid DESC LIMIT $5) AS o ORDER BY o.paid_at DESC, o.rid DESC LIMIT $5`,
      values,
    );
  }

  /** @param countMax counts no further */
  async count(
    { state, delivery, ...query }: Omit<SoldOrderQuery, 'limit' | 'after'>,
    countMax: number | null = null,
  ): Promise<number> {
    const values: unknown[] = [state ?? null, delivery ?? null, countMax];
    const filters = filtersSql(query, values);
    const [row] = await this.database.query<{ count: number }>(
      `SELECT count(*)::int AS count FROM (
         SELECT FROM sold_order o WHERE ($1::text IS NULL OR o.state = $1) AND ($2::text IS NULL OR o.delivery = $2)
         ${filters} LIMIT $3) AS counted`,
      values,
    );
    return row!.count;
  }

  async withReference(reference: string): Promise<string[]> {
    const rows = await this.database.query<{ rid: string }>(
      'SELECT rid FROM sold_order WHERE reference = $1 LIMIT 1000',
      [reference],
    );
    return rows.map(({ rid }) => rid);
  }

  /** Units of each item. Refunded ones include those whose money is on the way back. */
  countItems(saleId: string): Promise<{ itemId: string; sold: number; open: number; refunded: number }[]> {
    return this.database.query(
      `SELECT i."itemId", coalesce(sum(i.quantity * n) FILTER (WHERE NOT refunded), 0)::int AS sold,
         coalesce(sum(i.quantity * n) FILTER (WHERE state = 'PAID' AND delivery IN ('open', 'packed')), 0)::int AS open,
         coalesce(sum(i.quantity * n) FILTER (WHERE refunded), 0)::int AS refunded
       FROM (SELECT items, state, delivery, state IN ('REFUNDING', 'RELEASED') AS refunded, count(*) AS n FROM sold_order WHERE sale_id = $1 GROUP BY 1, 2, 3) AS o,
         jsonb_to_recordset(o.items) AS i ("itemId" text, quantity int)
       GROUP BY 1 ORDER BY length(i."itemId"), 1`,
      [saleId],
    );
  }

  /** The same summary as the order service makes of its own table. Rows with another merchant do not count. */
  sums(saleId: string, paidBeforeMs: number): Promise<SoldSum[]> {
    return this.database.query<SoldSum>(
      `SELECT ${soldPartSql} AS part, ${soldSumSql('o.state')} FROM sold_order o JOIN sold_sale s USING (sale_id, merchant_no)
       WHERE o.sale_id = $1 AND o.paid_at < to_timestamp($2::float8 / 1000) GROUP BY 1`,
      [saleId, paidBeforeMs],
    );
  }
}

/** An `AND` for each filter of the query. Adds their parameters to `values`. */
function filtersSql(query: Omit<SoldOrderQuery, 'limit' | 'after'>, values: unknown[]): string {
  const { merchantId, itemId, rids, paidFromMs, paidUntilMs, changedSince } = query;
  // An item's id begins with the id of its sale.
  const saleId = query.saleId ?? itemId?.replace(/-\d+$/, '');
  const all: [string, unknown][] = [
    ['o.sale_id = ?', saleId],
    ['o.merchant_no = (SELECT merchant_no FROM merchant WHERE merchant_id = ?)', merchantId],
    ['o.items @> ?::jsonb', itemId && JSON.stringify([{ itemId }])],
    ['o.paid_at >= to_timestamp(?::float8 / 1000)', paidFromMs],
    ['o.paid_at < to_timestamp(?::float8 / 1000)', paidUntilMs],
    ['o.rid = ANY (?::text[])', rids],
    [`?::text = 'missing' AND ${awaitsRecipientSql}`, query.recipient],
    ['o.changed_at >= ?::timestamptz', changedSince],
  ];
  const given = all.filter(([, value]) => value !== undefined && value !== null);
  return given.map(([condition, value]) => `AND ${condition.replace('?', `$${values.push(value)}`)}`).join(' ');
}

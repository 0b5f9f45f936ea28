import {
  idEndIn,
  parseMailAddress,
  soldPartSql,
  soldSumSql,
  withoutBlanks,
  type ResponseOf,
  type RequestOf,
  type SoldOrder,
  type SoldSale,
  type SoldSum,
} from '@floodgate/contracts';
import { bindPerson, Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { readOrderLines } from '../../purchase/order/order-lines.store.js';
import { orderColumns, type OrderRow } from '../../purchase/order/order-row.js';
import { ordersOfPersonSql } from '../../purchase/order/orders-of-person-sql.js';
import { CodeSearch } from './code-search.js';
import { hasFailedSql, OrderDocumentStore } from './order-document.store.js';
import { UnpaidOrdersStore } from './unpaid-orders.store.js';

const salesMax = 500;
const ordersMax = 1_000;
const failedMax = 10_000;

const soldStateSql = `CASE WHEN o.state = 'CLOSED' THEN 'RELEASED' ELSE o.state END`;
/** The orders `o` that wait for their pickup, with their sales `s`. */
const waitingSql = `sale s JOIN orders o ON o.sale_id = s.sale_id AND o.state = 'PENDING' WHERE s.collect_by_ms IS NOT NULL`;
const salesSql = `SELECT sale_id AS "saleId", merchant_id AS "merchantId", archived_at IS NOT NULL AS "isArchived",
  one_per_household AS "onePerHousehold" FROM sale s`;

/**
 * Finds, lists and sums orders for the fulfilment service. Every statement uses the key of a table, because `orders`
 * has no index for lists.
 */
@Injectable()
export class SoldOrdersStore {
  constructor(
    private readonly database: Database,
    private readonly documents: OrderDocumentStore,
    private readonly codes: CodeSearch,
    private readonly unpaid: UnpaidOrdersStore,
  ) {}

  /** The newest orders of a person, the order of a payment, a code or a shop's order number, or unpaid orders, which fulfilment has no copy of. */
  async find({
    text,
    accountIds: known = [],
    merchantId = null,
    saleId = null,
  }: RequestOf<'find-paid-orders'>): Promise<ResponseOf<'find-paid-orders'>> {
    const spellings = [text, withoutBlanks(text)];
    const accountIds = [...spellings, ...known, ...(await this.accountsOf(withoutBlanks(text)))];
    const rows = await this.database.query<{ rid: string }>(
      `SELECT rid FROM payment WHERE payment_id = ANY ($1::text[])
       UNION SELECT rid FROM shop_order WHERE order_number = ANY ($1::text[]) AND rid IS NOT NULL
         AND ($3::text IS NULL OR merchant_id = $3) AND ($4::text IS NULL OR sale_id = $4)
       UNION (SELECT o.rid FROM orders o JOIN sale s USING (sale_id) WHERE o.account_id = ANY ($2::text[]) AND o.paid_at IS NOT NULL
         AND ($3::text IS NULL OR s.merchant_id = $3) AND ($4::text IS NULL OR s.sale_id = $4)
         ORDER BY o.created_at DESC LIMIT ${ordersMax})`,
      [spellings, accountIds, merchantId, saleId],
    );
    const unpaid = await this.unpaid.find({
      merchantId,
      saleId,
      accountIds,
      references: spellings,
      idEnd: idEndIn(text),
    });
    return { rids: [...rows.map(({ rid }) => rid), ...unpaid, ...(await this.codes.owners(text, merchantId))] };
  }

  /** The spellings of a mail address that have orders. */
  private async accountsOf(text: string): Promise<string[]> {
    const accountId = parseMailAddress(text);
    if (accountId === null) return [];
    const sql = ordersOfPersonSql('DISTINCT o.account_id AS account');
    const rows = await this.database.query<{ account: string }>(...bindPerson(sql, { accountId }));
    return rows.map(({ account }) => account);
  }

  async waiting(request: RequestOf<'list-waiting-orders'>): Promise<ResponseOf<'list-waiting-orders'>> {
    if (request.allUnpaid) return this.unpaid.list(request, request.allUnpaid.countMax);
    const { merchantId, saleId, itemId, rids, changedSinceMs, after, limit } = request;
    const [page] = await this.database.query<ResponseOf<'list-waiting-orders'>>(
      `WITH found AS (
         SELECT o.rid COLLATE "C" AS rid, floor(extract(epoch FROM o.created_at) * 1000)::float8 AS "atMs" FROM ${waitingSql}
           AND ($1::text IS NULL OR s.merchant_id = $1) AND ($2::text IS NULL OR s.sale_id = $2)
           AND ($3::text IS NULL OR o.items @> jsonb_build_array(jsonb_build_object('itemId', $3::text)))
           AND ($4::text[] IS NULL OR o.rid = ANY ($4)) AND ($5::float8 IS NULL OR o.updated_at >= to_timestamp($5 / 1000)))
       SELECT (SELECT count(*)::int FROM found) AS total, (SELECT coalesce(json_agg(p ORDER BY "atMs" DESC, rid DESC), '[]') FROM (
         SELECT * FROM found WHERE $6::float8 IS NULL OR ("atMs", rid) < ($6, $7::text) ORDER BY "atMs" DESC, rid DESC
         LIMIT $8) AS p) AS orders`,
      [merchantId, saleId, itemId, rids, changedSinceMs, after?.atMs, after?.rid, limit].map((value) => value ?? null),
    );
    return page!;
  }

  async failedRefunds({ merchantId }: RequestOf<'find-failed-refunds'>): Promise<ResponseOf<'find-failed-refunds'>> {
    const rows = await this.database.query<{ rid: string }>(
      `SELECT r.rid FROM refund r JOIN sale s USING (sale_id)
       WHERE ${hasFailedSql} AND (s.merchant_id = $1::text OR $1 IS NULL) GROUP BY r.rid ORDER BY min(r.failed_at) LIMIT ${failedMax}`,
      [merchantId],
    );
    return { rids: rows.map(({ rid }) => rid) };
  }

  /**
   * An order in REFUNDING may not have its refund yet. A chargeback can leave a refund of nothing behind. A sale's refunds are
   * found through its payments, because `refund` has no index by sale.
   */
  async refunded(request: RequestOf<'find-refunded-orders'>): Promise<ResponseOf<'find-refunded-orders'>> {
    const { merchantId, saleId, among = null, limit } = request;
    const rows = await this.database.query<{ rid: string }>(
      `SELECT r.rid FROM (
         SELECT sale_id, rid, created_at AS at FROM refund f WHERE NOT is_chargeback
           ${saleId ? 'AND payment_id IN (SELECT payment_id FROM payment WHERE sale_id = $2)' : ''}
           AND (amount > 0 OR NOT EXISTS (SELECT FROM refund c WHERE c.payment_id = f.payment_id AND c.is_chargeback))
         UNION ALL SELECT sale_id, rid, updated_at FROM orders WHERE state = 'REFUNDING') AS r JOIN sale s USING (sale_id)
       WHERE (s.merchant_id = $1::text OR $1 IS NULL) AND (r.sale_id = $2::text OR $2 IS NULL)
         AND (r.rid = ANY ($3::text[]) OR $3 IS NULL)
       GROUP BY r.rid ORDER BY max(r.at) DESC LIMIT $4`,
      [merchantId, saleId, among, limit],
    );
    return { rids: rows.map(({ rid }) => rid) };
  }

  /** Sales that have opened. Without `archived`, an index finds the few that are still in Redis. */
  async sales({ archived, after }: RequestOf<'list-sold-sales'>): Promise<ResponseOf<'list-sold-sales'>> {
    const sales = await this.database.query<SoldSale>(
      `${salesSql} WHERE sale_id > $1 AND opens_at_ms <= extract(epoch FROM clock_timestamp()) * 1000
       ${archived ? '' : 'AND archived_at IS NULL'}
         AND NOT EXISTS (SELECT FROM sale_purge p WHERE p.sale_id = s.sale_id) ORDER BY sale_id LIMIT ${salesMax}`,
      [after],
    );
    return { sales, next: sales.length < salesMax ? null : sales.at(-1)!.saleId };
  }

  async findSales({ saleIds }: RequestOf<'find-sold-sales'>): Promise<ResponseOf<'find-sold-sales'>> {
    const purged = await this.documents.purgedOf(saleIds);
    const sales = await this.database.query<SoldSale>(`${salesSql} WHERE sale_id = ANY ($1::text[])`, [saleIds]);
    return { sales: sales.filter(({ saleId }) => !purged.has(saleId)), purged: [...purged] };
  }

  async sums({ saleId, paidBeforeMs }: RequestOf<'sum-sold-orders'>): Promise<ResponseOf<'sum-sold-orders'>> {
    const sums = await this.database.query<SoldSum>(
      `SELECT ${soldPartSql} AS part, ${soldSumSql(soldStateSql, 'coalesce(m.moves, 0)')} FROM orders o
       LEFT JOIN (SELECT rid, count(*)::int AS moves FROM order_move WHERE sale_id = $1 GROUP BY 1) AS m ON m.rid = o.rid
       WHERE o.sale_id = $1 AND o.paid_at < to_timestamp($2::float8 / 1000) GROUP BY 1`,
      [saleId, paidBeforeMs],
    );
    return { sums };
  }

  /** The paid orders of a part whose ids come after `after`. */
  async read({ saleId, part, after }: RequestOf<'read-sold-orders'>): Promise<ResponseOf<'read-sold-orders'>> {
    const rows = await this.database.page<OrderRow & { soldState: SoldOrder['state'] }>(
      `SELECT ${orderColumns}, ${soldStateSql} AS "soldState" FROM orders o
       WHERE o.sale_id = $1 AND o.rid > $2 AND o.rid < $3 AND o.paid_at IS NOT NULL ORDER BY o.rid LIMIT ${ordersMax}`,
      [saleId, after || `${saleId}.${part}`, `${saleId}.${part}~`],
    );
    const found = await readOrderLines(this.database, rows);
    const orders = rows.map(({ rid, soldState: state, version, paidAt, items, reference }): SoldOrder => {
      const { lines, moves } = found.get(rid)!;
      return {
        rid,
        state,
        version,
        paidAtMs: paidAt!.getTime(),
        items,
        reference,
        lines,
        linesVersion: moves.length,
      };
    });
    return { orders, next: orders.length < ordersMax ? null : orders.at(-1)!.rid };
  }
}

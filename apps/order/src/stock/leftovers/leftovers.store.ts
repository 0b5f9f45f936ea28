import { Database, numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { joinItemLanesSql } from '../sale/item-lanes-sql.js';
import { leftoverSourcesSql } from '../sale/leftovers-sql.js';
import { keepsWaitlistSql } from '../sale/waitlist-sql.js';
import type { PassedUnits } from '../stock-change/stock-recorder.js';
import type { LeftItem, Taker, TakerItem } from './plan-hand-over.js';

/** `passedOn`: the units that later sessions have got so far. */
interface FreeUnits {
  itemId: string;
  free: number;
  passedOn: number;
  isArchived: boolean;
}

/** What sessions have left, and which sessions take it. */
@Injectable()
export class LeftoversStore {
  constructor(private readonly database: Database) {}

  /** In the order of their openings. */
  takers(): Promise<Taker[]> {
    return this.database.query<Taker>({
      name: 'units-to-pass-on',
      text: `SELECT sale_id AS "saleId", merchant_id AS "merchantId", rid_secret AS "ridSecret", lanes,
          opens_at_ms::float8 AS "opensAtMs", closes_at_ms::float8 AS "closesAtMs",
          (extract(epoch FROM clock_timestamp()) * 1000)::float8 AS "readAtMs"
        FROM sale WHERE leftovers_from IS NOT NULL AND armed AND NOT stock_freed AND state NOT IN ('ENDED', 'WITHDRAWN')
        ORDER BY opens_at_ms`,
    });
  }

  itemsOf(from: Database | Transaction, saleId: string): Promise<TakerItem[]> {
    return from.query<TakerItem>(
      `SELECT item_id AS "itemId", sku_id AS "skuId", kind, leftovers_at_ms::float8 AS "dueAtMs", ${mayPassSql} AS "mayTake"
       FROM sale_item i WHERE sale_id = $1`,
      [saleId],
    );
  }

  /** The unsold items with these SKUs in all of a session's sources, the earliest session first. They are read at one moment. */
  leftFor(saleId: string, skuIds: readonly string[]): Promise<LeftItem[]> {
    return this.database.query<LeftItem>(leftSql, [saleId, texts(skuIds)]);
  }

  /** What an ended session can pass on now, by item. Call it with the session's lanes locked. */
  async free(tx: Transaction, saleId: string): Promise<Map<string, FreeUnits>> {
    const rows = await tx.query<FreeUnits>(
      `SELECT i.item_id AS "itemId", units.free, i.passed_on AS "passedOn", e.archived_at IS NOT NULL AS "isArchived"
       FROM sale e ${joinUnitsSql('true')} WHERE e.sale_id = $1 AND ${isSourceSql} AND ${isReadySql}`,
      [saleId],
    );
    return new Map(rows.map((row) => [row.itemId, row]));
  }

  async notePassed(tx: Transaction, saleId: string, passed: readonly PassedUnits[]): Promise<void> {
    // The sale's id comes from the subquery, so that Postgres looks up each item by its key.
    await tx.query(
      `UPDATE sale_item i SET passed_on = i.passed_on + c.units, passed_out = i.passed_out + c.units
       FROM (SELECT $1::text AS sale_id, * FROM unnest($2::text[], $3::int[]) AS n (item_id, units) OFFSET 0) AS c
       WHERE i.sale_id = c.sale_id AND i.item_id = c.item_id`,
      [saleId, texts(passed.map(({ itemId }) => itemId)), numbers(passed.map(({ units }) => units))],
    );
  }
}

/** A pulled item neither gives nor takes leftovers. */
const mayPassSql = 'i.pulled_by IS NULL';

/** A cancelled session keeps its units, and so does one whose stock a copy has taken over. */
const isSourceSql = `e.state <> 'WITHDRAWN' AND NOT e.stock_handed_over AND (e.archived_at IS NOT NULL OR e.returns = 'line')`;

/**
 * The last reservations of session `e` have arrived, and no waitlist entry can buy its units any more. A late payment doesn't hold
 * them back, and is refunded if they are gone.
 */
const isReadySql = `e.stock_freed AND NOT ${keepsWaitlistSql('e')}`;

/** Joins session `e` with its items `i` and their `units`. Those that an earlier release has passed on may still be in its ledger. */
const joinUnitsSql = (isWanted: string): string => `
CROSS JOIN LATERAL (SELECT * FROM sale_item i WHERE sale_id = e.sale_id AND ${mayPassSql} AND ${isWanted} OFFSET 0) AS i
CROSS JOIN LATERAL (SELECT (sum(l.allotment - l.held - l.sold - l.burned) - (i.passed_on - i.passed_out))::int AS free,
  sum(l.held) AS held FROM (SELECT) AS one ${joinItemLanesSql}) AS units`;

const leftSql = `
WITH e AS MATERIALIZED (
  SELECT e.sale_id, e.lanes, e.opens_at_ms, least(e.closes_at_ms, e.ended_at_ms) AS ends_at_ms, ${isReadySql} AS is_ready
  FROM sale n JOIN sale e ON e.sale_id = ANY (${leftoverSourcesSql('n')}) WHERE n.sale_id = $1 AND ${isSourceSql})
SELECT e.sale_id AS "saleId", e.lanes, e.ends_at_ms::float8 AS "endsAtMs", e.is_ready AS "isReady",
  i.item_id AS "itemId", i.sku_id AS "skuId", i.kind, units.free
FROM e ${joinUnitsSql('sku_id = ANY ($2::text[])')}
WHERE units.free + units.held > 0
  AND (i.kind = 'goods' OR EXISTS (SELECT FROM code c JOIN code_pool p USING (pool_id)
    WHERE p.sale_id = i.sale_id AND p.item_id = i.item_id AND c.state = 'FREE' OFFSET 0))
ORDER BY e.opens_at_ms, e.sale_id, i.item_no`;

import type { ItemQuantity } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { keepsWaitlistSql } from '../../sale/waitlist-sql.js';
import type { CodeClaim } from './code-claim.store.js';

/** Whether sale `s` can still sell its free units, each of which must then keep a code. */
const isSellingSql = `(s.state NOT IN ('ENDED', 'WITHDRAWN')
  AND (NOT s.stock_freed AND s.closes_at_ms > extract(epoch FROM clock_timestamp()) * 1000 OR ${keepsWaitlistSql('s')}))`;

/** The units of item `$2` that are reserved or paid and have no code yet. A claim briefly outlives the refund of its order. */
const promisedSql = `((SELECT coalesce(sum(held), 0) FROM lane_item WHERE sale_id = $1 AND item_id = $2)
  + (SELECT coalesce(sum((i ->> 'quantity')::int), 0) FROM code_claim c CROSS JOIN jsonb_array_elements(c.items) AS i
     WHERE c.sale_id = $1 AND c.state = 'WAITING' AND i ->> 'itemId' = $2
       AND EXISTS (SELECT FROM orders o WHERE o.sale_id = $1 AND o.rid = c.rid AND o.state = 'PAID' OFFSET 0)))`;

/** Those units, and the ones that the sale can still sell, including later waves. */
const neededSql = `(${promisedSql}
  + (SELECT coalesce(sum(l.allotment - l.held - l.sold - l.burned + CASE WHEN l.lane = 0 THEN i.later_units ELSE 0 END), 0)
     FROM sale s JOIN sale_item i USING (sale_id) JOIN lane_item l USING (sale_id, item_id)
     WHERE sale_id = $1 AND item_id = $2 AND ${isSellingSql}))`;

const freeCodesSql = `code c JOIN code_pool p USING (pool_id) WHERE p.sale_id = $1 AND p.item_id = $2 AND c.state = 'FREE'`;

/** The redeemed codes of item `w` whose units were refunded by item, in orders that go on. */
const redeemedAndRefundedSql = `SELECT coalesce(sum(greatest(0,
    (SELECT count(*) FROM code c JOIN code_pool p USING (pool_id) WHERE c.owner = o.rid AND c.state = 'REDEEMED' AND p.item_id = w.item_id)
    - units_of(o.items, w.item_id) + units_of(o.refunded_units->'freed', w.item_id)
      + units_of(o.refunded_units->'writtenOff', w.item_id))), 0)
  FROM orders o WHERE o.sale_id = $1 AND o.refunded_units IS NOT NULL AND o.state IN ('PAID', 'FULFILLED')`;

/**
 * Finds voucher units of a sale for which there is no code. Everything that adds units or uses up codes asks here, so
 * that each unit keeps its code.
 */
@Injectable()
export class MissingCodesStore {
  /** How many free codes an item must keep. */
  async needed(tx: Transaction, saleId: string, itemId: string): Promise<number> {
    await this.lock(tx, saleId);
    const [row] = await tx.query<{ needed: number }>(`SELECT ${neededSql}::int AS needed`, [saleId, itemId]);
    return row!.needed;
  }

  /** How many codes an item lacks after this transaction's changes. */
  async shortage(tx: Transaction, saleId: string, itemId: string): Promise<number> {
    await this.lock(tx, saleId);
    return this.countShortage(tx, saleId, itemId);
  }

  /** The same without a lock. */
  async countShortage(tx: Transaction, saleId: string, itemId: string): Promise<number> {
    const [row] = await tx.query<{ missing: number }>(
      `SELECT greatest(0, ${neededSql} - count(*))::int AS missing FROM ${freeCodesSql}`,
      [saleId, itemId],
    );
    return row!.missing;
  }

  /** How many free codes of an item no order needs, negative if orders lack some. They stay free until this transaction ends. */
  async unpromised(tx: Transaction, saleId: string, itemId: string): Promise<number> {
    await this.lock(tx, saleId);
    return this.countUnpromised(tx, saleId, itemId);
  }

  /** The same without a lock, for display. */
  async countUnpromised(tx: Transaction, saleId: string, itemId: string): Promise<number> {
    const sql = `SELECT (count(*) - ${promisedSql})::int AS codes FROM ${freeCodesSql}`;
    const [row] = await tx.query<{ codes: number }>(sql, [saleId, itemId]);
    return row!.codes;
  }

  /**
   * Returns the units of each order that have no code and must be written off, beginning with the first claim. The
   * other units can be sold again, because there is a code for each. Call it with the orders locked, before their
   * missing units are recorded.
   */
  async ofOrders(
    tx: Transaction,
    saleId: string,
    claims: readonly Pick<CodeClaim, 'rid' | 'items'>[],
  ): Promise<Map<string, ItemQuantity[]>> {
    if (claims.length === 0) return new Map();
    await this.lock(tx, saleId);
    const left = await this.withoutCode(tx, saleId, [
      ...new Set(claims.flatMap(({ items }) => items.map(({ itemId }) => itemId))),
    ]);
    return new Map(
      claims.map(({ rid, items }) => [
        rid,
        items.flatMap(({ itemId, quantity }) => {
          const missing = Math.min(quantity, left.get(itemId) ?? 0);
          left.set(itemId, (left.get(itemId) ?? 0) - missing);
          return missing > 0 ? [{ itemId, quantity: missing }] : [];
        }),
      ]),
    );
  }

  /** Keeps two transactions from counting on the same spare code. */
  private async lock(tx: Transaction, saleId: string): Promise<void> {
    await tx.query(`SELECT pg_advisory_xact_lock(hashtextextended('spare codes of ' || $1::text, 0))`, [saleId]);
  }

  /**
   * How many units of each item have no usable code, without the units that refunds under way will write off. The
   * redeemed codes of refunded orders and units are not usable. While the sale is selling, its later waves count too.
   */
  private async withoutCode(tx: Transaction, saleId: string, itemIds: readonly string[]): Promise<Map<string, number>> {
    const rows = await tx.query<{ itemId: string; units: number }>(
      `SELECT w.item_id AS "itemId", greatest(0,
         (SELECT sum(allotment - burned) FROM lane_item l WHERE l.sale_id = $1 AND l.item_id = w.item_id)
         + (SELECT coalesce(sum(i.later_units), 0) FROM sale s JOIN sale_item i USING (sale_id)
           WHERE sale_id = $1 AND i.item_id = w.item_id AND ${isSellingSql})
         - (SELECT count(*) FROM code_pool p JOIN code c USING (pool_id) WHERE p.sale_id = $1 AND p.item_id = w.item_id
           AND c.state <> 'BURNED'
              AND NOT (c.state = 'REDEEMED'
                AND EXISTS (SELECT FROM orders o WHERE o.sale_id = $1 AND o.rid = c.owner
                  AND o.state IN ('REFUNDING', 'CLOSED'))))
         + (${redeemedAndRefundedSql})
         - (SELECT coalesce(sum(m.quantity - units_of(o.refunded_units->'writtenOff', w.item_id)), 0) FROM orders o
           CROSS JOIN LATERAL jsonb_to_recordset(o.missing) AS m("itemId" text, quantity int)
            WHERE o.sale_id = $1 AND o.state = 'REFUNDING' AND m."itemId" = w.item_id))::float8 AS units
       FROM unnest($2::text[]) AS w (item_id)`,
      [saleId, itemIds],
    );
    return new Map(rows.map(({ itemId, units }) => [itemId, units]));
  }
}

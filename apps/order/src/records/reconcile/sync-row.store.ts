import type { Allotment, SyncRow } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { countedColumns, type CountedOrder } from '../../purchase/order/abandoned.js';
import { syncRow } from '../../purchase/order/order-announcer.js';
import { orderColumns } from '../../purchase/order/order-row.js';
import { takeBackRow, type TakenInRedis } from '../../stock/stock-change/stock-change.store.js';
import { redisAllotmentSql } from '../../stock/ledger/redis-allotments.js';

interface TakenBack extends TakenInRedis {
  rid: string;
  lane: number;
  itemId: string;
  quantity: number;
}

/** A row with its lane. */
export type LaneRow = SyncRow & { lane: number };
export type LaneAllotment = Allotment & { lane: number };

const takenBackColumns = `rid, lane, item_id AS "itemId", -delta AS quantity, number::float8 AS number, (extract(epoch FROM reserved_at) * 1000)::float8 AS "reservedAtMs"`;
const decidedTakeBacks = `stock_change WHERE sale_id = $1 AND state IN ('BOOKED', 'REJECTED') AND reserved_at IS NOT NULL`;
const rowOfTakeBack = (taken: TakenBack): SyncRow => takeBackRow(taken.rid, taken.itemId, taken.quantity, taken);

/** The rows that Redis must have: of a whole lane page by page, for a rebuild, or of single reservations. */
@Injectable()
export class SyncRowStore {
  constructor(private readonly database: Database) {}

  /**
   * Orders, and the units that operators took back, sorted by id. `next` is the `after` of the next page, null after
   * the last. Rows that change meanwhile follow as live syncs with a newer version.
   */
  async page(
    saleId: string,
    lane: number,
    after: string | null,
    limit: number,
  ): Promise<{ rows: SyncRow[]; next: string | null }> {
    const orders = await this.database.page<CountedOrder>({
      name: 'sync-rows',
      text: `SELECT ${orderColumns}, ${countedColumns} FROM orders o WHERE o.sale_id = $1 AND o.lane = $2 AND o.rid > $3
        ORDER BY o.rid LIMIT $4`,
      values: [saleId, lane, after ?? '', limit],
    });
    const takeBacks = await this.database.page<TakenBack>(
      `SELECT ${takenBackColumns} FROM ${decidedTakeBacks} AND lane = $2 AND rid > $3 ORDER BY rid LIMIT $4`,
      [saleId, lane, after ?? '', limit],
    );
    const rows = [...orders.map(syncRow), ...takeBacks.map(rowOfTakeBack)]
      .sort((a, b) => (a.rid < b.rid ? -1 : 1))
      .slice(0, limit);
    return { rows, next: rows.length < limit ? null : rows.at(-1)!.rid };
  }

  /** The reservations that Postgres has decided. */
  async ofReservations(from: Database | Transaction, saleId: string, rids: readonly string[]): Promise<LaneRow[]> {
    const orders = await from.query<CountedOrder>(
      `SELECT ${orderColumns}, ${countedColumns} FROM orders o WHERE o.sale_id = $1 AND o.rid = ANY($2)`,
      [saleId, rids],
    );
    const takeBacks = await from.query<TakenBack>(
      `SELECT ${takenBackColumns} FROM ${decidedTakeBacks} AND rid = ANY($2)`,
      [saleId, rids],
    );
    return [
      ...orders.map((order) => ({ ...syncRow(order), lane: order.lane })),
      ...takeBacks.map((taken) => ({ ...rowOfTakeBack(taken), lane: taken.lane })),
    ];
  }

  /** The orders of these lanes that have not ended, and have units that were refunded by item. */
  async withRefundedUnits(tx: Transaction, saleId: string, lanes: readonly number[]): Promise<string[]> {
    if (lanes.length === 0) return [];
    const rows = await tx.query<{ rid: string }>(
      `SELECT rid FROM orders WHERE sale_id = $1 AND lane = ANY($2) AND refunded_units IS NOT NULL AND state <> 'CLOSED'`,
      [saleId, lanes],
    );
    return rows.map(({ rid }) => rid);
  }

  /** The allotment of each item in each lane, as Redis must have it. Version 0: it has not changed since the lane was created. */
  allotments(from: Database | Transaction, saleId: string): Promise<LaneAllotment[]> {
    return from.query<LaneAllotment>(
      `SELECT lane, item_id AS "itemId", allotment_version AS version, ${redisAllotmentSql('l')} AS allotment
       FROM lane_item l WHERE sale_id = $1 ORDER BY lane, item_id`,
      [saleId],
    );
  }
}

import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** The units of a live sale, summed over its items and lanes. */
export interface SaleUnits {
  saleId: string;
  quota: number;
  allotment: number;
  held: number;
  sold: number;
  burned: number;
  /** The number of ledger entries, which rises with every change. */
  entries: number;
  /** Free units that Redis does not offer yet, because waitlist entries get them first. */
  forWaitlist: number;
  /**
   * Units held or sold beyond the quota of an item or the allotment of a lane. The database should refuse these; this
   * number shows whether it does.
   */
  oversold: number;
}

export interface ServerSigns {
  /** How long the oldest unpaid order is overdue; 0 if none is. */
  closeLagSeconds: number;
  /** Age of the oldest transaction of this database that our account can see. */
  oldestTransactionSeconds: number;
  nowMs: number;
}

/** A sale has metrics until this long after its end. Its last orders are paid or closed well before. */
const shownAfterCloseMs = 3_600_000;
/** The most sales that have metrics at the same time. This limits the number of time series. */
const salesMax = 50;

/**
 * Reads the data for the stock metrics. It uses only counters and the ends of indexes, so the cost does not grow with
 * the number of orders.
 */
@Injectable()
export class StockGaugeStore {
  constructor(private readonly database: Database) {}

  async liveSales(): Promise<SaleUnits[]> {
    return this.database.query<SaleUnits>({
      name: 'gauge-live-sales',
      text: `WITH live AS (
          SELECT sale_id FROM sale WHERE archived_at IS NULL AND armed AND state NOT IN ('ENDED', 'WITHDRAWN')
            AND closes_at_ms > extract(epoch FROM clock_timestamp()) * 1000 - $1
          ORDER BY closes_at_ms, sale_id LIMIT $2),
        per_item AS (
          SELECT l.sale_id, l.item_id, sum(l.allotment) AS allotment, sum(l.held) AS held, sum(l.sold) AS sold,
            sum(l.burned) AS burned, sum(l.entries) AS entries, sum(l.kept_for_waitlist) AS kept_for_waitlist,
            sum(greatest(0, l.held + l.sold + l.burned - l.allotment)) AS over_lane
          FROM live JOIN lane_item l USING (sale_id) GROUP BY l.sale_id, l.item_id)
        SELECT sale_id AS "saleId", sum(i.quota)::float8 AS quota, sum(p.allotment)::float8 AS allotment, sum(p.held)::float8 AS held,
          sum(p.sold)::float8 AS sold, sum(p.burned)::float8 AS burned, sum(p.kept_for_waitlist)::float8 AS "forWaitlist",
          sum(greatest(p.over_lane, p.held + p.sold + p.burned - i.quota, 0))::float8 AS oversold, sum(p.entries)::float8 AS entries
        FROM per_item p JOIN sale_item i USING (sale_id, item_id) GROUP BY sale_id`,
      values: [shownAfterCloseMs, salesMax],
    });
  }

  async signs(): Promise<ServerSigns> {
    const rows = await this.database.query<ServerSigns>({
      name: 'gauge-signs',
      text: `SELECT greatest(0,
          extract(epoch FROM clock_timestamp() - (SELECT pay_by FROM orders WHERE state = 'PENDING' ORDER BY pay_by
            LIMIT 1)))::float8 AS "closeLagSeconds",
          (SELECT coalesce(max(extract(epoch FROM clock_timestamp() - xact_start)), 0)::float8 FROM pg_stat_activity
            WHERE datname = current_database() AND backend_type = 'client backend') AS "oldestTransactionSeconds",
          (extract(epoch FROM clock_timestamp()) * 1000)::float8 AS "nowMs"`,
    });
    return rows[0]!;
  }
}

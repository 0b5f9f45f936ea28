import { Database, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { unlessLocked } from '../ledger/lane-lock.js';
import { lockAllLanes } from '../ledger/lane-stock.js';
import { StockPositionStore } from './stock-position.store.js';

/** Sales per run, which matters only for the backlog after an upgrade. */
const salesMax = 200;
/** Leaves a session's lanes alone while its leftovers are moving to the next one. */
const delayMs = 10_000;

/** Adds the counters of sales that can no longer sell to their SKUs' totals, so that a stock check reads only recent sales. */
@Injectable()
export class TotalStockJob {
  constructor(
    private readonly database: Database,
    private readonly positions: StockPositionStore,
  ) {}

  @Job({ name: 'total-stock', everyMs: 10_000 })
  async run(stopping: AbortSignal): Promise<void> {
    const due = await this.database.query<{ saleId: string; merchantId: string; lanes: number }>({
      name: 'total-stock-due',
      text: `SELECT sale_id AS "saleId", merchant_id AS "merchantId", lanes FROM sale
       WHERE stock_freed AND NOT is_totalled AND selling_ended_at_ms < (extract(epoch FROM now()) * 1000)::bigint - ${delayMs}
       ORDER BY selling_ended_at_ms LIMIT ${salesMax}`,
    });
    for (const { saleId, merchantId, lanes } of due) {
      if (stopping.aborted) return;
      await unlessLocked(
        this.database.transaction(async (tx) => {
          await lockAllLanes(tx, { saleId, lanes });
          await this.positions.addToTotals(tx, saleId, merchantId);
        }),
      );
    }
  }
}

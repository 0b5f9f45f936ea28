import { Database, Job, Outbox } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { unlessLocked } from '../../stock/ledger/lane-lock.js';
import { Arbiter } from './arbiter.js';

/** Gives units that were kept for wishes to them: added units, waves, and units that came back during a pause. */
@Injectable()
export class ServeKeptUnitsJob {
  constructor(
    private readonly database: Database,
    private readonly arbiter: Arbiter,
    private readonly outbox: Outbox,
  ) {}

  @Job({ name: 'serve-kept-units', everyMs: 1_000, watches: ['lane_item', 'sale'] })
  async run(stopping: AbortSignal): Promise<void> {
    for (const { saleId, itemIds } of await this.database.query<{ saleId: string; itemIds: string[] }>(keptSql)) {
      if (stopping.aborted) return;
      const served = this.database.transaction(async (tx) => {
        const allotments = await this.arbiter.serveKept(tx, saleId, itemIds);
        if (allotments.length > 0) await this.outbox.add(tx, 'sync-stock', [{ saleId, lane: 0, rows: [], allotments }]);
      });
      await unlessLocked(served);
    }
  }
}

/** A paused sale keeps the units until it continues, or is over. */
const keptSql = `
SELECT l.sale_id AS "saleId", array_agg(l.item_id) AS "itemIds" FROM lane_item l JOIN sale s USING (sale_id)
WHERE l.for_wishes > 0 AND (s.state <> 'PAUSED' OR s.stock_freed) GROUP BY l.sale_id`;

import { Database, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { nowMsSql } from '../../purchase/queue/queue-row.js';
import { QueueSales } from '../../purchase/queue/queue-sales.js';
import { PurgedRowsStore } from './purged-rows.store.js';

/** Counted from the planned draw. It leaves time to tell the buyers, and for support to answer their questions. */
const unarmedKeptMs = 7 * 86_400_000;

const archivedSql = `SELECT sale_id AS "saleId" FROM queue_demand JOIN queue q USING (sale_id) JOIN sale s USING (sale_id)
  WHERE block = -1 AND item_id = '' AND entries > 0 AND q.phase = 'over' AND s.archived_at IS NOT NULL`;
const unarmedSql = `SELECT sale_id AS "saleId", phase = 'over' AS "isOver" FROM queue q
  WHERE draw_at_ms < ${nowMsSql} - ${unarmedKeptMs} AND NOT EXISTS (SELECT FROM sale WHERE sale_id = q.sale_id)`;

/** Deletes the waiting entries of archived sales, and the whole queue of a sale that ended without being armed, which nobody can purge. */
@Injectable()
export class QueueRetentionJob {
  constructor(
    private readonly database: Database,
    private readonly sales: QueueSales,
    private readonly rows: PurgedRowsStore,
  ) {}

  @Job({ name: 'queue-retention', everyMs: 60_000 })
  async run(stopping: AbortSignal): Promise<void> {
    for (const { saleId } of await this.database.query<{ saleId: string }>(archivedSql))
      await this.rows.deleteWaitingEntries(saleId, stopping);
    for (const { saleId, isOver } of await this.database.query<{ saleId: string; isOver: boolean }>(unarmedSql))
      if (isOver || !(await this.sales.find(saleId))) await this.rows.deleteQueue(saleId, stopping);
  }
}

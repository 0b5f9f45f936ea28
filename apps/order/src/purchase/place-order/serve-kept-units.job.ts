import { Database, Job, Jobs } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { unlessLocked } from '../../stock/ledger/lane-lock.js';
import { PurchaseService } from './purchase.service.js';

/**
 * Gives units that were kept for the waitlist to them: added units, waves, and units that came back during a pause. Its query also finds
 * out whether a raffle has work, so that a platform without raffles makes no statement for them.
 */
@Injectable()
export class ServeKeptUnitsJob {
  constructor(
    private readonly database: Database,
    private readonly purchaseService: PurchaseService,
    private readonly jobs: Jobs,
  ) {}

  @Job({ name: 'serve-kept-units', everyMs: 1_000, watches: ['lane_item', 'sale'] })
  async run(stopping: AbortSignal): Promise<boolean> {
    const sales = await this.database.query<{ saleId: string; itemIds: string[] | null }>({
      name: 'kept-units',
      text: `${keptSql} UNION ALL (${dueRaffleSql})`,
    });
    const hasRaffle = sales.some(({ itemIds }) => itemIds === null);
    if (hasRaffle) this.jobs.wake('raffles');
    for (const { saleId, itemIds } of sales) {
      if (stopping.aborted || itemIds === null) continue;
      await unlessLocked(this.database.transaction((tx) => this.purchaseService.serveKept(tx, saleId, itemIds)));
    }
    return hasRaffle;
  }
}

/** A paused sale keeps the units until it continues, or is over. */
const keptSql = `
SELECT l.sale_id AS "saleId", array_agg(l.item_id) AS "itemIds" FROM lane_item l JOIN sale s USING (sale_id)
WHERE l.for_wishes > 0 AND (s.state <> 'PAUSED' OR s.stock_freed) GROUP BY l.sale_id`;

/** An unfinished raffle that takes no more entries, or will stop within ten seconds: the job must not be idle then. */
const dueRaffleSql = `
SELECT r.sale_id, NULL FROM raffle r JOIN sale s USING (sale_id) WHERE (r.telling = 'drawn' OR r.told_until IS NOT NULL)
  AND (s.state IN ('ENDED', 'WITHDRAWN')
    OR least(s.entries_close_at_ms, s.closes_at_ms) <= extract(epoch FROM clock_timestamp()) * 1000 + 10000)
LIMIT 1`;

import { Database, Job, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { unlessLocked } from '../ledger/lane-lock.js';
import { changeId } from './stock-change.store.js';
import { StockRecorder } from './stock-recorder.js';

interface DueWave {
  saleId: string;
  itemId: string;
  ridSecret: string;
  lanes: number;
  number: number;
  units: number;
}

/** No account has this name, so no operator's change can have the id of a wave. */
const planner = '';

/** Releases the planned units of a sale at their times; late, if the platform was down then. */
@Injectable()
export class AddWavesJob {
  constructor(
    private readonly database: Database,
    private readonly recorder: StockRecorder,
  ) {}

  @Job({ name: 'add-waves', everyMs: 1_000, watches: ['sale', 'sale_item'] })
  async run(stopping: AbortSignal): Promise<boolean> {
    const waves = await this.database.query<DueWave & { isDue: boolean }>(nextSql);
    const due = waves.filter(({ isDue }) => isDue);
    for (const together of Map.groupBy(due, ({ saleId, number }) => `${saleId}/${number}`).values())
      if (!stopping.aborted) await unlessLocked(this.add(together));
    return waves.length > 0;
  }

  /**
   * Adds the same wave of several items of one sale as one change, so that other services rewrite the sale's items once. Each id follows
   * from sale, item and number, so it does not matter if another instance adds some of the same waves.
   */
  async add(waves: readonly DueWave[]): Promise<void> {
    const total = waves.reduce((sum, { units }) => sum + units, 0);
    const changes = waves.map(({ saleId, itemId, ridSecret, number, units }) => ({
      saleId,
      rid: changeId(saleId, itemId, ridSecret, planner, `wave ${number}`),
      lane: 0,
      itemId,
      delta: units,
      accountId: 'platform',
      reason: `wave ${number}: ${total} units${waves.length > 1 ? ` of ${waves.length} items` : ''}`,
      isWave: true,
    }));
    await this.database.transaction((tx) => this.recorder.addNew(tx, waves[0]!, changes));
  }
}

/** Whether the job has yet to add units whose time has come. */
export async function isWaveDue(tx: Transaction, saleId: string): Promise<boolean> {
  const text = `SELECT FROM (${nextSql}) AS wave WHERE "saleId" = $1 AND "isDue" LIMIT 1`;
  return (await tx.query({ name: 'wave-due', text, values: [saleId] })).length > 0;
}

/** The next wave of each item, if it is due within ten seconds and the sale is not over. A paused sale gets its units too. */
const nextSql = `
SELECT s.sale_id AS "saleId", i.item_id AS "itemId", s.rid_secret AS "ridSecret", s.lanes,
  (wave->>'number')::int AS number, (wave->>'units')::int AS units,
  extract(epoch FROM clock_timestamp()) * 1000 >= s.opens_at_ms + (wave->>'afterMs')::bigint AS "isDue"
FROM sale_item i JOIN sale s USING (sale_id) CROSS JOIN LATERAL (SELECT i.later_waves -> cardinality(i.waves_added_at_ms) AS wave) AS next
WHERE i.later_units > 0 AND s.armed AND NOT s.stock_freed AND s.state NOT IN ('ENDED', 'WITHDRAWN')
  AND extract(epoch FROM clock_timestamp()) * 1000 + 10000 >= s.opens_at_ms + (wave->>'afterMs')::bigint
  AND extract(epoch FROM clock_timestamp()) * 1000 < s.closes_at_ms
ORDER BY s.opens_at_ms + (wave->>'afterMs')::bigint`;

import { Database, Job, Jobs } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InventoryStore } from '../../stock/inventory/inventory.store.js';
import { unlessLocked } from '../../stock/ledger/lane-lock.js';
import { lockAllLanes } from '../../stock/ledger/lane-stock.js';
import { passOnUnits } from '../../stock/leftovers/pass-on-units.job.js';
import { keepsWaitlistSql } from '../../stock/sale/waitlist-sql.js';
import { AuditSale } from './audit-sale.js';
import { pendingGrantsSql } from './pending-grants-sql.js';

const name = 'free-stock';
const everyMs = 1_000;
/** Longer than an idle job's pause, so that it sees the close of a session coming. */
const lookAheadMs = 10_000;
/** The next session may be waiting for the units, so the last reservations of a session are awaited at this pace for a while. */
const justClosed = { everyMs: 100, forMs: 5_000 };
/** Sales per run. Each costs a few requests to seckill and the broker. */
const salesMax = 20;

const nowMs = 'extract(epoch FROM clock_timestamp()) * 1000';
/** The closing time can change while the job runs. */
const isOver = `(state IN ('ENDED', 'WITHDRAWN') OR closes_at_ms <= ${nowMs})`;

interface EndedSale {
  saleId: string;
  merchantId: string;
  lanes: number;
  /** False: no lane was ever loaded, so nothing was reserved. */
  sold: boolean;
  isOver: boolean;
  /** Negative once it has closed. Null unless it is a session. */
  closesInMs: number | null;
}

/**
 * Frees the unsold units of sales that are over, so that other sales can set them aside. A waitlist can still take freed units, unless an
 * outside warehouse gets them back, so in that case they stay set aside until the waitlist ends.
 */
@Injectable()
export class FreeStockJob {
  constructor(
    private readonly database: Database,
    private readonly inventory: InventoryStore,
    private readonly audit: AuditSale,
    private readonly jobs: Jobs,
  ) {}

  @Job({ name, everyMs, watches: ['sale', 'stock_count'] })
  async run(stopping: AbortSignal): Promise<void> {
    const sales = await this.database.query<EndedSale>(
      `SELECT sale_id AS "saleId", merchant_id AS "merchantId", lanes, EXISTS (SELECT FROM lane l
         WHERE l.sale_id = s.sale_id AND l.loaded_epoch > 0) AS sold, ${isOver} AS "isOver",
         CASE WHEN activity_id IS NOT NULL THEN (least(closes_at_ms, ended_at_ms) - ${nowMs})::float8 END AS "closesInMs"
       FROM sale s WHERE NOT stock_freed AND (${isOver} OR activity_id IS NOT NULL AND closes_at_ms <= ${nowMs} + ${lookAheadMs})
         AND NOT ($2 AND ${keepsWaitlistSql('s')})
       ORDER BY "isOver" DESC, closes_at_ms LIMIT $1`,
      [salesMax, this.inventory.returnsFreedUnits],
    );
    const readAtMs = performance.now();
    let nextAtMs = Infinity;
    for (const sale of sales) {
      if (stopping.aborted) return;
      const { closesInMs } = sale;
      const hasJustClosed = closesInMs !== null && closesInMs > -justClosed.forMs;
      if (!sale.isOver) nextAtMs = Math.min(nextAtMs, readAtMs + closesInMs!);
      else if (await this.freeIfSettled(sale, hasJustClosed)) {
        if (closesInMs !== null) this.jobs.wake(passOnUnits);
      } else if (hasJustClosed) nextAtMs = Math.min(nextAtMs, performance.now() + justClosed.everyMs);
    }
    if (nextAtMs < Infinity) this.jobs.wakeIn(name, Math.max(0, nextAtMs - performance.now()));
    await this.reviewScarce();
  }

  /** The last reservations may still be on their way. If their units were freed too early, another sale could get them. */
  private async freeIfSettled(sale: EndedSale, hasJustClosed: boolean): Promise<boolean> {
    if (sale.sold && (await this.audit.isSettling(sale.saleId, hasJustClosed))) return false;
    return (await unlessLocked(this.free(sale))) ?? false;
  }

  private async free({ saleId, merchantId, lanes }: EndedSale): Promise<boolean> {
    return this.database.transaction(async (tx) => {
      // After all lanes were locked, every later order of this sale sees `stock_freed`, and checks the real stock.
      await lockAllLanes(tx, { saleId, lanes });
      const freed = await tx.query(
        `UPDATE sale SET stock_freed = true WHERE sale_id = $1 AND NOT stock_freed AND ${isOver} AND ${pendingGrantsSql} = 0 RETURNING 1`,
        [saleId],
      );
      if (freed.length > 0) await this.inventory.balance(tx, merchantId, await this.skusOf(saleId));
      return freed.length > 0;
    });
  }

  /**
   * Checks again whether scarce SKUs have enough units: a delivery or the end of another sale may have brought the
   * missing ones.
   */
  private async reviewScarce(): Promise<void> {
    const scarce = await this.database.query<{ merchantId: string; skuIds: string[] }>(
      `SELECT s.merchant_id AS "merchantId", array_agg(DISTINCT i.sku_id) AS "skuIds" FROM sale_item i JOIN sale s USING (sale_id)
       WHERE i.scarce GROUP BY s.merchant_id`,
    );
    for (const { merchantId, skuIds } of scarce)
      await this.database.transaction((tx) => this.inventory.review(tx, merchantId, skuIds));
  }

  private async skusOf(saleId: string): Promise<string[]> {
    const rows = await this.database.query<{ skuId: string }>(
      'SELECT DISTINCT sku_id AS "skuId" FROM sale_item WHERE sale_id = $1',
      [saleId],
    );
    return rows.map(({ skuId }) => skuId);
  }
}

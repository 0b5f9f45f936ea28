import { Database, Job, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { unlessLocked } from '../stock/ledger/lane-lock.js';
import { lockAllLanes } from '../stock/ledger/lane-stock.js';
import { StockRecorder } from '../stock/stock-change/stock-recorder.js';

interface EndedItem {
  saleId: string;
  itemId: string;
  lanes: number;
}

/**
 * When earlier releases passed unsold units to the next session, they wrote only its STOCK_IN. This job adds the missing STOCK_OUT to
 * the ended session.
 */
@Injectable()
export class OneSidedPassesJob {
  private isDone = false;

  constructor(
    private readonly database: Database,
    private readonly recorder: StockRecorder,
  ) {}

  @Job({ name: 'one-sided-passes', everyMs: 5_000, atStart: true })
  async run(stopping: AbortSignal): Promise<void> {
    if (this.isDone) return;
    const items = await this.database.query<EndedItem>(oneSidedSql);
    this.isDone = items.length === 0;
    for (const item of items)
      if (!stopping.aborted) await unlessLocked(this.database.transaction((tx) => this.passOut(tx, item)));
  }

  private async passOut(tx: Transaction, item: EndedItem): Promise<void> {
    await lockAllLanes(tx, item);
    const [sale] = await tx.query<{ isArchived: boolean }>(markSql, [item.saleId, item.itemId]);
    // Another instance was quicker, or the session was purged.
    if (!sale) return;
    const changes = await tx.query<{ saleId: string; rid: string; delta: number }>(receivedSql, [
      item.saleId,
      item.itemId,
    ]);
    for (const { saleId, rid, delta } of changes)
      await this.recorder.passOut(tx, { ...item, ...sale }, saleId, [{ itemId: item.itemId, rid, units: delta }]);
  }
}

const oneSidedSql = `
SELECT i.sale_id AS "saleId", i.item_id AS "itemId", s.lanes FROM sale_item i JOIN sale s USING (sale_id)
WHERE i.passed_on > i.passed_out LIMIT 200`;

const markSql = `
UPDATE sale_item i SET passed_out = passed_on FROM sale s
WHERE s.sale_id = i.sale_id AND i.sale_id = $1 AND i.item_id = $2 AND i.passed_on > i.passed_out
RETURNING s.archived_at IS NOT NULL AS "isArchived"`;

/**
 * The changes by which later sessions have got units of an item, and that its own session lacks. The newest comes first, because its
 * units are certainly free. A sale has each SKU once. Older changes name the session only in their reason.
 */
const receivedSql = `
SELECT c.sale_id AS "saleId", c.rid, c.delta
FROM sale e JOIN sale_item i USING (sale_id) JOIN sale n ON n.activity_id = e.activity_id
  JOIN sale_item t ON t.sale_id = n.sale_id AND t.sku_id = i.sku_id
  JOIN stock_change c ON c.sale_id = t.sale_id AND c.item_id = t.item_id AND c.state = 'BOOKED' AND c.delta > 0
    AND (c.other_sale_id = $1 OR c.account_id = 'platform' AND c.reason = c.delta || ' units left of session ' || $1)
WHERE e.sale_id = $1 AND i.item_id = $2 AND NOT EXISTS (SELECT FROM stock_change o WHERE o.sale_id = $1 AND o.rid = c.rid)
ORDER BY c.decided_at DESC`;

import { Database, Job, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { UnsoldCodeStore } from '../codes/unsold/unsold-code.store.js';
import { CodeTarget } from '../codes/unsold/unsold-codes.js';
import { InventoryStore } from '../inventory/inventory.store.js';
import { unlessLocked } from '../ledger/lane-lock.js';
import { lockAllLanes } from '../ledger/lane-stock.js';
import { leftoverSourcesSql } from '../sale/leftovers-sql.js';
import { keepsWaitlistSql } from '../sale/waitlist-sql.js';
import { changeId } from './stock-change.store.js';
import { StockRecorder } from './stock-recorder.js';

/** An item of a session that has ended. */
interface EndedItem {
  saleId: string;
  itemId: string;
  lanes: number;
}

/** An item with unsold units, and the same SKU in the session that takes them. */
interface LeftUnits {
  from: EndedItem;
  to: { saleId: string; itemId: string };
  kind: 'goods' | 'voucher';
  skuId: string;
  merchantId: string;
  ridSecret: string;
  lanes: number;
}

/** `passedOn`: the units that later sessions have got. `passedOut`: those of them that have left this session's ledger. */
interface Counts {
  free: number;
  passedOn: number;
  passedOut: number;
  isArchived: boolean;
}

/** Items per query. Each needs a transaction. */
const itemsMax = 200;
/** Codes per transaction: each is encrypted again. */
const codesMax = 1_000;

/**
 * Moves the unsold units of an ended session to the session that takes its leftovers, vouchers with their codes. One transaction
 * writes STOCK_IN there and STOCK_OUT here, with the same operation id.
 */
@Injectable()
export class PassOnUnitsJob {
  constructor(
    private readonly database: Database,
    private readonly recorder: StockRecorder,
    private readonly inventory: InventoryStore,
    private readonly unsoldCodes: UnsoldCodeStore,
    private readonly codes: CodeTarget,
  ) {}

  @Job({ name: 'pass-on-units', everyMs: 5_000 })
  async run(stopping: AbortSignal): Promise<void> {
    for (let isMore = true; isMore;) {
      isMore = false;
      for (const left of await this.database.query<LeftUnits>({ name: 'units-to-pass-on', text: leftSql })) {
        if (stopping.aborted) return;
        if ((await unlessLocked(this.passOn(left))) === codesMax) isMore = true;
      }
    }
  }

  /** Returns the number of units that the next session has got: 0 if another instance has passed them on, or if vouchers have no codes. */
  async passOn(left: LeftUnits): Promise<number> {
    const { from, to } = left;
    return this.database.transaction(async (tx) => {
      // The ended session is always locked before the later one.
      await lockAllLanes(tx, from);
      const [counts] = await tx.query<Counts>(countsSql, [from.saleId, from.itemId]);
      // The records of the session were deleted meanwhile.
      if (!counts) return 0;
      await lockAllLanes(tx, { saleId: to.saleId, lanes: left.lanes }, [to.itemId]);
      const unsold = counts.free - (counts.passedOn - counts.passedOut);
      const free = Math.min(unsold, await this.inInventory(tx, left));
      if (free <= 0) return 0;
      const units = left.kind === 'voucher' ? await this.moveCodes(tx, left, free) : free;
      if (units === 0) return 0;
      const change = {
        saleId: to.saleId,
        // No account has an empty name, so no operator's change can have this id.
        rid: changeId(to.saleId, to.itemId, left.ridSecret, '', `left of ${from.itemId} after ${counts.passedOn}`),
        lane: 0,
        itemId: to.itemId,
        delta: units,
        accountId: 'platform',
        reason: `${units} units left of session ${from.saleId}`,
        otherSaleId: from.saleId,
      };
      await this.recorder.add(tx, change, left.lanes);
      await this.recorder.passOut(tx, { ...from, isArchived: counts.isArchived }, change);
      await tx.query(
        'UPDATE sale_item SET passed_on = passed_on + $3, passed_out = passed_out + $3 WHERE sale_id = $1 AND item_id = $2',
        [from.saleId, from.itemId, units],
      );
      return units;
    });
  }

  /** An ended session's units are back in the inventory, where another sale may have taken them. A warehouse can deliver them again. */
  private async inInventory(tx: Transaction, { merchantId, skuId }: LeftUnits): Promise<number> {
    if (this.inventory.returnsFreedUnits) return Infinity;
    return (await this.inventory.spare(tx, { merchantId, stockFreed: true }, [skuId])).get(skuId)!;
  }

  private async moveCodes(tx: Transaction, { from, to, merchantId }: LeftUnits, units: number): Promise<number> {
    const codes = await this.unsoldCodes.take(tx, { ...from, limit: Math.min(codesMax, units) });
    return codes.length === 0 ? 0 : this.codes.add(tx, to, merchantId, codes);
  }
}

const countsSql = `
SELECT CASE WHEN s.stock_handed_over THEN 0
    ELSE (SELECT sum(allotment - held - sold - burned)::int FROM lane_item WHERE sale_id = $1 AND item_id = $2) END AS free,
  i.passed_on AS "passedOn", i.passed_out AS "passedOut", s.archived_at IS NOT NULL AS "isArchived"
FROM sale_item i JOIN sale s USING (sale_id) WHERE i.sale_id = $1 AND i.item_id = $2`;

/**
 * While waitlist entries can still buy units of the ended session, they stay there: at the latest until it leaves Redis. A late
 * payment doesn't hold them back, and is refunded if they are gone.
 */
const leftSql = `
SELECT DISTINCT ON (i.sale_id, i.item_id) json_build_object('saleId', i.sale_id, 'itemId', i.item_id, 'lanes', e.lanes) AS "from",
  json_build_object('saleId', n.sale_id, 'itemId', t.item_id) AS "to", i.kind, i.sku_id AS "skuId",
  n.merchant_id AS "merchantId", n.rid_secret AS "ridSecret", n.lanes
FROM sale n JOIN sale e ON e.sale_id = ANY (${leftoverSourcesSql('n')})
  JOIN sale_item i ON i.sale_id = e.sale_id
  JOIN sale_item t ON t.sale_id = n.sale_id AND t.sku_id = i.sku_id AND t.kind = i.kind
  CROSS JOIN LATERAL (SELECT sum(allotment - held - sold - burned)::int AS units FROM lane_item
    WHERE sale_id = i.sale_id AND item_id = i.item_id) AS free
WHERE n.activity_id IS NOT NULL AND n.armed AND NOT n.stock_freed AND n.state NOT IN ('ENDED', 'WITHDRAWN')
  AND n.closes_at_ms > extract(epoch FROM clock_timestamp()) * 1000 + 10000
  AND e.stock_freed AND e.state <> 'WITHDRAWN' AND (e.archived_at IS NOT NULL OR e.returns = 'line')
  AND NOT ${keepsWaitlistSql('e')} AND NOT e.stock_handed_over
  AND free.units > i.passed_on - i.passed_out
  AND (i.kind = 'goods' OR EXISTS (SELECT FROM code c JOIN code_pool p USING (pool_id)
      WHERE p.sale_id = i.sale_id AND p.item_id = i.item_id AND c.state = 'FREE'))
ORDER BY i.sale_id, i.item_id, n.opens_at_ms LIMIT ${itemsMax}`;

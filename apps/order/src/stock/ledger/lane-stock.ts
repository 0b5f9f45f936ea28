import type { Transaction } from '@floodgate/platform';
import { hiddenLengthSql } from '../../common/hidden-length-sql.js';
import { priceHistorySql, type PriceVersion } from '../offer/offer-history.js';
import { effectOf, type Counter, type LedgerEntry } from './ledger-entries.js';
import { lockLane } from './lane-lock.js';

/** An item of a lane: its counters, SKU, kind and price. `price` in minor units. */
export interface LaneItem extends Record<Counter, number> {
  lane: number;
  itemId: string;
  skuId: string;
  kind: 'goods' | 'voucher';
  price: number;
  priceHistory: PriceVersion[] | null;
  perAccount: number | null;
  productNo: number | null;
  productLimit: number | null;
  /** Sales have set aside more units of the SKU than there are. */
  scarce: boolean;
  /** It was taken off sale. Its free units stay in the ledger, but nobody gets them. */
  isPulled: boolean;
}

/** The counters of items that this transaction has locked, so they are exact until it ends. */
export class LaneStock {
  private readonly items = new Map<string, LaneItem>();
  private readonly changed = new Map<LaneItem, number>();

  constructor(
    readonly saleId: string,
    items: readonly LaneItem[],
  ) {
    for (const item of items) this.items.set(keyOf(item.lane, item.itemId), item);
  }

  find(lane: number, itemId: string): LaneItem | undefined {
    return this.items.get(keyOf(lane, itemId));
  }

  /**
   * Throws for an item that the lane does not have. The error is an ordinary one: the message becomes a dead letter
   * after its retries.
   */
  get(lane: number, itemId: string): LaneItem {
    const item = this.find(lane, itemId);
    if (!item) throw new Error(`sale ${this.saleId} has no item ${itemId} in lane ${lane}`);
    return item;
  }

  /**
   * Changes the counters in memory and returns the free units of the item. `takeChanges` returns what has to be
   * written.
   */
  apply(entry: LedgerEntry): number {
    const item = this.get(entry.lane, entry.itemId);
    for (const [counter, sign] of Object.entries(effectOf(entry)) as [Counter, number][])
      item[counter] += sign * entry.quantity;
    this.changed.set(item, (this.changed.get(item) ?? 0) + 1);
    return freeUnits(item);
  }

  /** The changed items, each with its number of new entries. */
  takeChanges(): (LaneItem & { entries: number })[] {
    const items = [...this.changed].map(([item, entries]) => ({ ...item, entries }));
    this.changed.clear();
    return items;
  }
}

export const freeUnits = (item: Record<Counter, number>): number =>
  item.allotment - item.held - item.sold - item.burned;

/** Splits the quota into equal shares; the remainder goes to the first lanes. */
export const allotmentOf = (quota: number, lane: number, lanes: number): number =>
  Math.floor(quota / lanes) + (lane < quota % lanes ? 1 : 0);

/**
 * Locks the lanes (advisory locks, so one transaction at a time decides for a lane), then their stock rows by item id.
 * Every transaction locks in the same order, which prevents deadlocks: lanes, stock rows, inventory rows by SKU,
 * orders.
 * @throws BusyError if a lane stays locked
 */
export async function lockStock(
  tx: Transaction,
  saleId: string,
  wanted: ReadonlyMap<number, Iterable<string>>,
): Promise<LaneStock> {
  const lanes = [...wanted.keys()].sort((a, b) => a - b);
  for (const lane of lanes) await lockLane(tx, saleId, lane);
  const pairs = lanes.flatMap((lane) => [...new Set(wanted.get(lane))].sort().map((itemId) => ({ lane, itemId })));
  if (pairs.length === 0) return new LaneStock(saleId, []);
  // This has to be a separate statement after the locks: its snapshot then contains what the previous holder committed.
  // LATERAL makes Postgres look up each item by its key. For a new sale the planner expects one item, and a plain join
  // would compare 5,000 items with 5,000.
  const items = await tx.query<LaneItem>({
    name: 'lock-lane-items',
    text: `SELECT s.*, i.*
      FROM unnest(${hiddenLengthSql('$2::int[]')}, $3::text[]) AS wanted (lane, item_id)
      CROSS JOIN LATERAL (SELECT lane, item_id AS "itemId", allotment, held, sold, burned
        FROM lane_item WHERE sale_id = $1 AND lane = wanted.lane AND item_id = wanted.item_id FOR UPDATE) AS s
      CROSS JOIN LATERAL (SELECT sku_id AS "skuId", kind, price::float8 AS price, per_account AS "perAccount", scarce,
          pulled_by IS NOT NULL AS "isPulled",
          product_no AS "productNo", product_limit AS "productLimit",
          ${priceHistorySql('$1', 'wanted.item_id')} AS "priceHistory"
        FROM sale_item WHERE sale_id = $1 AND item_id = wanted.item_id OFFSET 0) AS i`,
    values: [saleId, pairs.map((pair) => pair.lane), pairs.map((pair) => pair.itemId)],
  });
  return new LaneStock(saleId, items);
}

/** Locks all lanes of a sale like {@link lockStock}, and in each of them these items. */
export const lockAllLanes = (
  tx: Transaction,
  { saleId, lanes }: { saleId: string; lanes: number },
  itemIds: readonly string[] = [],
): Promise<LaneStock> => lockStock(tx, saleId, new Map(Array.from({ length: lanes }, (_, lane) => [lane, itemIds])));

const keyOf = (lane: number, itemId: string): string => `${lane}/${itemId}`;

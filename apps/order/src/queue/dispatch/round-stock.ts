import type { ItemQuantity } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { lockAllLanes, lockStock } from '../../stock/ledger/lane-stock.js';
import { isWaveDue } from '../../stock/stock-change/add-waves.job.js';
import type { CheckInventory } from '../../purchase/steps/check-inventory.js';
import type { PurchaseWork } from '../../purchase/steps/purchase.js';
import type { Queue } from '../state/queue-row.js';
import { readCopiedSale, type QueueSale } from '../state/queue-sales.js';
import { readUnits } from './candidate-sql.js';
import { settleGrants, type Grant } from '../state/grant-sql.js';

/** A sale's stock while all of its lanes are locked. */
export interface RoundStock {
  sale: QueueSale;
  /** Has the prices and limits of the wanted items. */
  work: PurchaseWork;
  wanted: string[];
  pending: Grant[];
  /** The units of every item that are neither ordered nor granted. Negative if an operator has removed granted ones. */
  free: Map<string, number>;
  /** The units that `free` leaves out because the real inventory lacks them, or their voucher codes. */
  lacking: Record<string, number>;
  /** The items with unpaid units. */
  mayReturn: Set<string>;
  /** A wave is added item by item. Allocating in between would pass over carts that need several of its items. */
  isWaveDue: boolean;
}

/** Returns null if the sale is not armed yet. For a sale without a queue, pass only its ID. */
export async function lockRoundStock(
  tx: Transaction,
  queue: Queue | { saleId: string },
  inventory: CheckInventory,
  requests: readonly { items: readonly ItemQuantity[] }[],
): Promise<RoundStock | null> {
  const { saleId } = queue;
  const text = 'SELECT lanes FROM sale WHERE sale_id = $1';
  const [row] = await tx.query<{ lanes: number }>({ name: 'sale-lanes', text, values: [saleId] });
  if (!row) return null;
  await lockAllLanes(tx, { saleId, lanes: row.lanes });
  const sale = (await readCopiedSale(tx, saleId))!;
  const pending = 'phase' in queue ? await settleGrants(tx, queue) : [];
  const units = await readUnits(tx, saleId);
  const free = new Map(units.map((item) => [item.itemId, item.free]));
  const mayReturn = new Set(units.filter(({ held }) => held > 0).map(({ itemId }) => itemId));

  const itemIds = [...requests, ...pending].flatMap(({ items }) => items.map(({ itemId }) => itemId));
  const wanted = [...new Set(itemIds)].filter((itemId) => free.has(itemId));
  const stock = await lockStock(tx, saleId, new Map([[0, wanted]]));
  const work = { tx, sale: sale.copy, stock, nowMs: sale.copy.readAtMs };
  const existing = await inventory.existing(work, 0, new Map(wanted.map((itemId) => [itemId, free.get(itemId)!])));
  const lacking: RoundStock['lacking'] = {};
  for (const itemId of wanted) {
    const inStock = existing.get(itemId) ?? 0;
    if (inStock < free.get(itemId)!) lacking[itemId] = free.get(itemId)! - inStock;
    free.set(itemId, inStock);
  }
  for (const { itemId, quantity } of pending.flatMap(({ items }) => items)) {
    free.set(itemId, free.get(itemId)! - quantity);
    mayReturn.add(itemId);
  }
  return { sale, work, wanted, pending, free, lacking, mayReturn, isWaveDue: await isWaveDue(tx, saleId) };
}

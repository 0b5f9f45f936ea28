import {
  accept,
  because,
  refuse,
  refuseField,
  type ItemQuantity,
  type Outcome,
  type Refusal,
  type StockChangeView,
  type View,
} from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { StockShortError } from '../inventory/inventory.store.js';
import { lockAllLanes, type LaneItem } from '../ledger/lane-stock.js';
import { readPricedItems } from '../offer/present-prices.js';
import type { SaleCopy } from '../sale/sale.store.js';
import { unitsMax } from '../warehouse/warehouse.js';
import { refusalForShortage, refusalToAdd } from './change-stock.js';
import { changeId, StockChangeStore } from './stock-change.store.js';
import { CodesShortError, StockRecorder } from './stock-recorder.js';

export interface RestockRequest {
  sale: SaleCopy;
  ridSecret: string;
  accountId: string;
  key: string;
  items: readonly ItemQuantity[];
  reason: string;
}

/** Adds units to several items in one transaction, so that the queue never sees half of a delivery. */
@Injectable()
export class Restock {
  constructor(
    private readonly changes: StockChangeStore,
    private readonly recorder: StockRecorder,
  ) {}

  /** A refusal leaves the transaction without changes. The caller checks the rights. */
  async add(tx: Transaction, request: RestockRequest): Promise<Outcome<StockChangeView[]>> {
    const { sale, accountId, items, reason } = request;
    const { saleId } = sale;
    const itemIds = items.map(({ itemId }) => itemId);
    const stock = await lockAllLanes(tx, sale, itemIds);
    const decided =
      (await this.replay(tx, request)) ??
      (await refusalToAdd(tx, sale, sale.readAtMs)) ??
      (await refusalForItems(tx, request));
    if (decided) return decided;
    const changes = items.map(({ itemId, quantity: delta }, index) => ({
      saleId,
      rid: ridOf(request, index),
      lane: 0,
      itemId,
      delta,
      accountId,
      reason,
    }));
    await tx.query('SAVEPOINT restock');
    try {
      const added = await this.recorder.addAll(tx, sale, changes);
      await this.recorder.sync(tx, sale, itemIds);
      return accept(added);
    } catch (error) {
      const short = changes.find(({ itemId }) => isShort(stock.get(0, itemId), error));
      if (!short) throw error;
      const refusal = refusalForShortage(error, short.delta);
      await tx.query('ROLLBACK TO restock');
      return { ...refusal, extra: { ...refusal.extra, itemId: short.itemId } };
    }
  }

  /** The result of an earlier request with this key, or null if there was none. */
  private async replay(tx: Transaction, request: RestockRequest): Promise<Outcome<StockChangeView[]> | null> {
    const { sale, items, reason } = request;
    const reused = refuse('IDEMPOTENCY_KEY_REUSED', 'key-has-other-change');
    const added: StockChangeView[] = [];
    for (;;) {
      const stored = await this.changes.find(tx, sale.saleId, ridOf(request, added.length));
      if (!stored) break;
      const item = items.find(({ itemId }) => itemId === stored.itemId);
      if (item?.quantity !== stored.delta || reason !== stored.reason) return reused;
      added.push(stored.answer!);
    }
    if (added.length === 0) return null;
    return added.length === items.length ? accept(added) : reused;
  }
}

export const restockView = (added: readonly StockChangeView[]): View.Schema<'Restock'> => ({
  items: added.map(({ itemId, quota }) => ({ itemId, quota })),
});

const isShort = ({ itemId, skuId }: LaneItem, error: unknown): boolean =>
  (error instanceof CodesShortError && error.itemId === itemId) ||
  (error instanceof StockShortError && error.short[0]!.skuId === skuId);

/** Depends on the position instead of the item, so that reusing a key for other items is noticed. */
const ridOf = ({ sale, ridSecret, accountId, key }: RestockRequest, index: number): string =>
  changeId(sale.saleId, `restock ${index}`, ridSecret, accountId, key);

async function refusalForItems(tx: Transaction, { sale, items }: RestockRequest): Promise<Refusal | null> {
  const itemIds = items.map(({ itemId }) => itemId);
  const known = await readPricedItems(tx, sale.saleId, itemIds);
  for (const [index, { itemId, quantity }] of items.entries()) {
    const item = known.get(itemId);
    if (!item) return refuse('NOT_FOUND', 'item-not-in-sale', { itemId });
    if (itemIds.indexOf(itemId) < index) return refuseField(`/items/${index}/itemId`, 'item-repeated');
    if (item.units + quantity > unitsMax)
      return refuseField(`/items/${index}/quantity`, because('quota-too-large', { max: unitsMax }));
  }
  return null;
}

import type { ChangedItem, StockChangeView } from '@floodgate/contracts';
import { Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InventoryStore } from '../inventory/inventory.store.js';
import type { LedgerEntry } from '../ledger/ledger-entries.js';
import { freeUnits, type LaneStock } from '../ledger/lane-stock.js';
import { LedgerStore } from '../ledger/ledger.store.js';
import { SaleMissingError, SaleStore, type SaleCopy } from '../sale/sale.store.js';
import { StockChangeStore, type NewStockChange } from './stock-change.store.js';

/** Writes what every change of quotas needs: ledger, quota, real stock, and the event `stock.changed`. */
@Injectable()
export class QuotaRecorder {
  constructor(
    private readonly changes: StockChangeStore,
    private readonly ledger: LedgerStore,
    private readonly inventory: InventoryStore,
    private readonly sales: SaleStore,
    private readonly outbox: Outbox,
  ) {}

  /**
   * Records one request, with the same number of statements for any number of items. The caller has locked the stock, and tells Redis.
   * Throws StockShortError if the real stock is too small, except for a wave, whose units are set aside already.
   * @param changes of different items. The first has the id, the account and the reason of the whole request
   * @returns the result of each change
   */
  async record(
    tx: Transaction,
    stock: LaneStock,
    changes: readonly NewStockChange[],
    entries: readonly LedgerEntry[],
  ): Promise<StockChangeView[]> {
    const { saleId, rid, accountId, reason, ...first } = changes[0]!;
    const sale = await this.sales.read(tx, saleId);
    if (!sale) throw new SaleMissingError(saleId);
    await this.ledger.record(tx, stock, entries, sale.readAtMs);
    const quotas = await this.changes.moveQuotas(tx, saleId, changes, sale.readAtMs);
    const passedBefore = await this.changes.passedOn(tx, saleId);
    const firstLanes = new Map(entries.toReversed().map(({ itemId, lane }) => [itemId, lane]));
    const views: StockChangeView[] = [];
    const items: ChangedItem[] = [];
    for (const { itemId, delta, isWave, otherSaleId } of changes) {
      const { wavesAddedAtMs, received, ...item } = quotas.get(itemId)!;
      const passedOn = (passedBefore.get(itemId) ?? 0) + (otherSaleId ? Math.max(0, -delta) : 0);
      const inLane = stock.get(firstLanes.get(itemId)!, itemId);
      views.push({ ...item, itemId, delta, available: freeUnits(inLane) });
      items.push({
        itemId,
        stockVersion: item.stockVersion,
        quota: item.quota,
        quotaBefore: isWave ? item.quota : item.quota - delta,
        ...(wavesAddedAtMs.length > 0 ? { wavesAddedAtMs } : {}),
        ...(received > 0 ? { received } : {}),
        ...(passedOn > 0 ? { passedOn } : {}),
        ...(inLane.isPulled && { pulled: true }),
      });
    }
    await this.updateInventory(tx, sale, views, first);
    // Both sessions have the same reservation id, and the audit log has one entry for each id.
    const changeId = first.otherSaleId && first.delta < 0 ? `${rid}.out` : rid;
    await this.outbox.add(tx, 'stock.changed', [{ saleId, changeId, items, accountId, reason, atMs: sale.readAtMs }]);
    return views;
  }

  private async updateInventory(
    tx: Transaction,
    { merchantId, stockFreed }: SaleCopy,
    changed: readonly StockChangeView[],
    { delta, isWave }: Pick<NewStockChange, 'delta' | 'isWave'>,
  ): Promise<void> {
    // An ended sale sets no free units aside, so the inventory doesn't change when it gives some up.
    if (delta < 0 && stockFreed) return;
    const skuIds = changed.map(({ skuId }) => skuId);
    // Throws if this would put more units on sale than there are.
    if (delta > 0 && !isWave) await this.inventory.setAside(tx, merchantId, skuIds);
    else await this.inventory.balance(tx, merchantId, skuIds);
    if (!stockFreed) return;
    for (const item of changed) await this.inventory.demandFree(tx, merchantId, item.skuId, item.delta);
  }
}

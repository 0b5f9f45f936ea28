import type { StockChangeView } from '@floodgate/contracts';
import { Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InventoryStore } from '../inventory/inventory.store.js';
import type { LedgerEntry } from '../ledger/ledger-entries.js';
import { freeUnits, type LaneStock } from '../ledger/lane-stock.js';
import { LedgerStore } from '../ledger/ledger.store.js';
import { SaleMissingError, SaleStore } from '../sale/sale.store.js';
import { StockChangeStore, type NewStockChange } from './stock-change.store.js';

/** Writes what every change of an item's quota needs: ledger, quota, real stock, and the event `stock.changed`. */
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
   * The caller has locked the stock, and tells Redis. Throws StockShortError if the real stock is too small, except for a wave, whose
   * units are set aside already.
   */
  async record(
    tx: Transaction,
    stock: LaneStock,
    change: NewStockChange,
    entries: readonly LedgerEntry[],
  ): Promise<StockChangeView> {
    const { saleId, itemId, rid, delta, accountId, reason, isWave = false, otherSaleId } = change;
    const sale = await this.sales.read(tx, saleId);
    if (!sale) throw new SaleMissingError(saleId);
    await this.ledger.record(tx, stock, entries, sale.readAtMs);
    const { item, quotaBefore, wavesAddedAtMs, received, passedOn } = isWave
      ? await this.changes.releaseWave(tx, saleId, itemId, delta, sale.readAtMs)
      : await this.changes.moveQuota(tx, change);
    // Throws if this would put more units on sale than there are.
    if (delta > 0 && !isWave) await this.inventory.setAside(tx, sale.merchantId, [item.skuId]);
    else await this.inventory.balance(tx, sale.merchantId, [item.skuId]);
    if (delta > 0 && sale.stockFreed) await this.inventory.demandFree(tx, sale.merchantId, item.skuId, delta);
    await this.outbox.add(tx, 'stock.changed', [
      {
        saleId,
        itemId,
        // Both sessions have the same reservation id, and the audit log has one entry for each id.
        changeId: otherSaleId && delta < 0 ? `${rid}.out` : rid,
        stockVersion: item.stockVersion,
        quota: item.quota,
        quotaBefore,
        ...(wavesAddedAtMs.length > 0 ? { wavesAddedAtMs } : {}),
        ...(received > 0 ? { received } : {}),
        ...(passedOn > 0 ? { passedOn } : {}),
        ...(stock.get(entries[0]!.lane, itemId).isPulled && { pulled: true }),
        accountId,
        reason,
        atMs: sale.readAtMs,
      },
    ]);
    return { ...item, itemId, delta, available: freeUnits(stock.get(entries[0]!.lane, itemId)) };
  }
}

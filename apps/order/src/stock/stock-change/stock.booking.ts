import type { StockChangeView, TakeBack } from '@floodgate/contracts';
import { Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InventoryStore } from '../inventory/inventory.store.js';
import type { LedgerEntry } from '../ledger/entries.js';
import { allotmentOf, freeUnits, lockAllLanes, lockStock, type LaneStock } from '../ledger/lane-stock.js';
import { LedgerStore } from '../ledger/ledger.store.js';
import { SaleMissingError, SaleStore } from '../../sale/sale.store.js';
import { StockChangeStore, takeBackRow, type NewStockChange, type StockChange } from './stock-change.store.js';

/**
 * Books a change of stock: allotment, quota, ledger and messages in one transaction. The messages have versions, so it
 * does not matter if they arrive in another order.
 */
@Injectable()
export class StockBooking {
  constructor(
    private readonly changes: StockChangeStore,
    private readonly ledger: LedgerStore,
    private readonly inventory: InventoryStore,
    private readonly sales: SaleStore,
    private readonly outbox: Outbox,
  ) {}

  /**
   * Adds units to all lanes in equal shares. A repeated call with the same id changes nothing and returns the stored
   * change. Throws StockShortError if the real stock is too small, except for a wave, whose units are set aside already.
   */
  async add(tx: Transaction, change: NewStockChange, lanes: number): Promise<StockChange> {
    const { saleId, itemId, rid, delta } = change;
    const stock = await lockAllLanes(tx, { saleId, lanes }, [itemId]);
    await this.changes.write(tx, change);
    const row = (await this.changes.lock(tx, saleId, rid))!;
    if (row.state !== 'ASKED' || row.delta !== delta || row.reason !== change.reason) return row;
    const entries = Array.from({ length: lanes }, (_, lane): LedgerEntry => ({
      lane,
      operationId: lane === 0 ? rid : `${rid}#${lane}`,
      itemId,
      entry: 'STOCK_IN',
      quantity: allotmentOf(delta, lane, lanes),
    })).filter(({ quantity }) => quantity > 0);
    const { isWave, isPassedOn } = change;
    const answer = await this.book(tx, stock, { ...row, isWave, isPassedOn }, entries);
    for (const { lane } of entries) {
      await this.outbox.add(tx, 'sync-stock', [
        { saleId, lane, rows: [], allotments: [await this.changes.allotment(tx, saleId, lane, itemId)] },
      ]);
    }
    await this.changes.decide(tx, row, { state: 'BOOKED', answer, taken: null });
    return { ...row, state: 'BOOKED', answer };
  }

  /**
   * Books units that Redis holds for an operator: the ledger gets a STOCK_OUT entry, and Redis gets the smaller
   * allotment and releases the units. If the units are not free in Postgres, because Redis had lost data, nothing is
   * booked, and Redis only releases the units. A repeated call sends the result again.
   */
  async takeBack(tx: Transaction, saleId: string, lane: number, takeBack: TakeBack): Promise<StockChange> {
    const { rid, itemId, quantity } = takeBack;
    const stock = await lockStock(tx, saleId, new Map([[lane, [itemId]]]));
    const item = stock.find(lane, itemId);
    if (!item) throw new SaleMissingError(saleId);
    const row = await this.asked(tx, saleId, lane, takeBack);
    if (row.state === 'BOOKED' || row.state === 'REJECTED') {
      await this.settle(tx, row, takeBack);
      return row;
    }
    const isFree = freeUnits(item) >= quantity;
    const answer = isFree
      ? await this.book(tx, stock, row, [{ lane, operationId: rid, itemId, entry: 'STOCK_OUT', quantity }])
      : null;
    const state = isFree ? 'BOOKED' : 'REJECTED';
    await this.changes.decide(tx, row, { state, answer, taken: takeBack });
    await this.settle(tx, row, takeBack);
    return { ...row, state, answer };
  }

  /**
   * Locks the row of the change, which was written before the request to Redis. Without this row, the operator and the
   * reason are unknown, so the change is rejected, and Redis releases the units.
   */
  private async asked(
    tx: Transaction,
    saleId: string,
    lane: number,
    { rid, itemId, quantity, number, reservedAtMs }: TakeBack,
  ): Promise<StockChange> {
    const row = await this.changes.lock(tx, saleId, rid);
    if (row) return { ...row, lane, delta: -quantity };
    const reason = 'no record of who asked for it';
    const lost = { saleId, rid, lane, itemId, delta: -quantity, accountId: 'platform', reason };
    await this.changes.write(tx, lost);
    const written = { ...lost, state: 'ASKED', answer: null } satisfies StockChange;
    await this.changes.decide(tx, written, { state: 'REJECTED', answer: null, taken: { number, reservedAtMs } });
    return { ...written, state: 'REJECTED' };
  }

  private async book(
    tx: Transaction,
    stock: LaneStock,
    change: NewStockChange,
    entries: readonly LedgerEntry[],
  ): Promise<StockChangeView> {
    const { saleId, itemId, rid, delta, accountId, reason, isWave = false, isPassedOn = false } = change;
    const sale = await this.sales.read(tx, saleId);
    if (!sale) throw new SaleMissingError(saleId);
    await this.ledger.record(tx, stock, entries, sale.readAtMs);
    const { item, quotaBefore, wavesAddedAtMs, received } = isWave
      ? await this.changes.releaseWave(tx, saleId, itemId, delta, sale.readAtMs)
      : await this.changes.moveQuota(tx, saleId, itemId, delta, isPassedOn);
    // Throws if this would put more units on sale than there are.
    if (delta > 0 && !isWave) await this.inventory.setAside(tx, sale.merchantId, [item.skuId]);
    else await this.inventory.balance(tx, sale.merchantId, [item.skuId]);
    await this.outbox.add(tx, 'stock.changed', [
      {
        saleId,
        itemId,
        changeId: rid,
        stockVersion: item.stockVersion,
        quota: item.quota,
        quotaBefore,
        ...(wavesAddedAtMs.length > 0 ? { wavesAddedAtMs } : {}),
        ...(received > 0 ? { received } : {}),
        accountId,
        reason,
        atMs: sale.readAtMs,
      },
    ]);
    return { ...item, itemId, delta, available: freeUnits(stock.get(entries[0]!.lane, itemId)) };
  }

  /** Sends one message, because Redis has to apply the smaller allotment together with the row that held the units. */
  private async settle(tx: Transaction, { saleId, lane }: StockChange, takeBack: TakeBack): Promise<void> {
    const { rid, itemId, quantity } = takeBack;
    const allotment = await this.changes.allotment(tx, saleId, lane, itemId);
    await this.outbox.add(tx, 'sync-stock', [
      { saleId, lane, rows: [takeBackRow(rid, itemId, quantity, takeBack)], allotments: [allotment] },
    ]);
  }
}

import type { TakeBack } from '@floodgate/contracts';
import { Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { freeUnits, lockStock } from '../ledger/lane-stock.js';
import { LedgerStore } from '../ledger/ledger.store.js';
import { SaleMissingError, SaleStore } from '../sale/sale.store.js';
import { StockChangeStore, takeBackRow } from './stock-change.store.js';

export type Transfer = TakeBack & { toLane: number };
export const isTransfer = (takeBack: TakeBack): takeBack is Transfer => takeBack.toLane !== undefined;

/**
 * Records units that move from one lane of a sale to another: STOCK_OUT and STOCK_IN under one id, in one transaction.
 */
@Injectable()
export class TransferRecorder {
  constructor(
    private readonly changes: StockChangeStore,
    private readonly ledger: LedgerStore,
    private readonly sales: SaleStore,
    private readonly outbox: Outbox,
  ) {}

  /**
   * Redis holds the units already. The first lane releases them with its smaller allotment; the other sells them with
   * its larger one. If the units are not free in Postgres, because Redis had lost data, they stay in the first lane. A
   * repeated call changes nothing and sends the result again.
   */
  async record(tx: Transaction, saleId: string, lane: number, transfer: Transfer): Promise<'BOOKED' | 'REJECTED'> {
    const { rid, itemId, quantity, toLane } = transfer;
    const stock = await lockStock(tx, saleId, new Map([lane, toLane].map((one) => [one, [itemId]])));
    const sale = await this.sales.read(tx, saleId);
    const from = stock.find(lane, itemId);
    if (!sale || !from) throw new SaleMissingError(saleId);
    const known = await this.changes.lock(tx, saleId, rid);
    const state = known ? (known.state as 'BOOKED' | 'REJECTED') : freeUnits(from) >= quantity ? 'BOOKED' : 'REJECTED';
    if (!known) {
      await this.changes.addTransfer(tx, { saleId, lane }, transfer, state);
      const moved = { operationId: rid, itemId, quantity };
      if (state === 'BOOKED')
        await this.ledger.record(
          tx,
          stock,
          [
            { ...moved, lane, entry: 'STOCK_OUT' },
            { ...moved, lane: toLane, entry: 'STOCK_IN' },
          ],
          sale.readAtMs,
        );
    }
    const left = await this.changes.allotment(tx, saleId, lane, itemId);
    const grown = await this.changes.allotment(tx, saleId, toLane, itemId);
    // One message for both lanes: the other lane has to receive the units before this one releases them, or they would
    // be missing for a moment.
    await this.outbox.add(tx, 'sync-stock', [
      {
        saleId,
        lane,
        rows: [takeBackRow(rid, itemId, quantity, transfer)],
        allotments: [left],
        given: { lane: toLane, allotment: grown },
      },
    ]);
    return state;
  }
}

import { numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleRevisions } from '../../common/sale-revisions.js';
import type { LedgerEntry } from './ledger-entries.js';
import type { LaneStock } from './lane-stock.js';
import { packLedgerEntries, togetherMax, type WrittenLedgerEntry } from './packed-ledger-entries.js';

/** Writes the append-only ledger of all units, and the counters that follow from it. */
@Injectable()
export class LedgerStore {
  readonly revisions = new SaleRevisions();

  /**
   * Writes the entries and changes the counters by them; the transaction has locked the stock. Throws if an entry
   * exists already (the operation is repeated) or if a counter would exceed the allotment; then nothing is written.
   * @param at time from the database's clock, in epoch milliseconds
   */
  async record(tx: Transaction, stock: LaneStock, entries: readonly LedgerEntry[], at: number): Promise<void> {
    if (entries.length === 0) return;
    this.revisions.note(tx, stock.saleId);
    const withFree = entries.map((entry) => ({ ...entry, freeAfter: stock.apply(entry) }));
    const ofStock = withFree.filter(isOfStock);
    const ofOrders = withFree.filter((entry) => !isOfStock(entry));
    if (ofStock.length > 0) await this.insertRows(tx, stock.saleId, ofStock, at);
    if (ofOrders.length > 0) await this.insertBatches(tx, stock.saleId, ofOrders, at);
    const changed = stock.takeChanges();
    // The sale's id comes from the subquery, not from a constant; otherwise Postgres reads all items of a new sale
    // instead of looking up these.
    await tx.query({
      name: 'lane-item-update',
      text: `UPDATE lane_item s
        SET allotment = c.allotment, allotment_version = s.allotment_version + (c.allotment <> s.allotment)::int,
          held = c.held, sold = c.sold, burned = c.burned, entries = s.entries + c.entries
        FROM (SELECT $1::text AS sale_id, * FROM unnest($2::int[], $3::text[], $4::int[], $5::int[], $6::int[], $7::int[], $8::int[])
          AS n (lane, item_id, allotment, held, sold, burned, entries) OFFSET 0) AS c
        WHERE s.sale_id = c.sale_id AND s.lane = c.lane AND s.item_id = c.item_id`,
      values: [
        stock.saleId,
        changed.map((c) => c.lane),
        changed.map((c) => c.itemId),
        changed.map((c) => c.allotment),
        changed.map((c) => c.held),
        changed.map((c) => c.sold),
        changed.map((c) => c.burned),
        changed.map((c) => c.entries),
      ],
    });
  }

  /** Writes one row for each entry, so that the table's key can refuse to repeat an operator's change. */
  private async insertRows(
    tx: Transaction,
    saleId: string,
    entries: readonly WrittenLedgerEntry[],
    at: number,
  ): Promise<void> {
    await tx.query({
      name: 'ledger-insert',
      text: `INSERT INTO ledger_row (sale_id, lane, operation_id, item_id, entry, quantity, free_after, at)
        SELECT $1, l.lane, l.operation_id, l.item_id, l.entry, l.quantity, l.free_after, $2
        FROM unnest($3::int[], $4::text[], $5::text[], $6::text[], $7::int[], $8::int[]) AS l (lane, operation_id,
          item_id, entry, quantity, free_after)`,
      values: [
        saleId,
        new Date(at),
        numbers(entries.map((e) => e.lane)),
        texts(entries.map((e) => e.operationId)),
        texts(entries.map((e) => e.itemId)),
        texts(entries.map((e) => e.entry)),
        numbers(entries.map((e) => e.quantity)),
        numbers(entries.map((e) => e.freeAfter)),
      ],
    });
  }

  /** Writes one row for many entries of a lane. The view `ledger` shows each entry separately. */
  private async insertBatches(
    tx: Transaction,
    saleId: string,
    entries: readonly WrittenLedgerEntry[],
    at: number,
  ): Promise<void> {
    for (const [lane, ofLane] of Map.groupBy(entries, (entry) => entry.lane)) {
      for (let from = 0; from < ofLane.length; from += togetherMax) {
        const some = ofLane.slice(from, from + togetherMax);
        await tx.query({
          name: 'ledger-insert-batch',
          text: 'INSERT INTO ledger_batch (sale_id, lane, at, count, lines) VALUES ($1, $2, $3, $4, $5)',
          values: [saleId, lane, new Date(at), some.length, packLedgerEntries(saleId, some)],
        });
      }
    }
  }
}

const isOfStock = ({ entry }: LedgerEntry): boolean => entry === 'STOCK_IN' || entry === 'STOCK_OUT';

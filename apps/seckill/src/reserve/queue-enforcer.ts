import { Injectable } from '@nestjs/common';
import { isOverdue, overdueMs } from '../relay/overdue.js';
import { keysOf, type LaneKeys } from '../stock/lane-keys.js';
import { RecordStore } from '../stock/record.store.js';
import { StockStore } from '../stock/stock.store.js';

const recordsPage = 1_000;

/** Closes a sale's lanes to direct buyers, so that the ledger in Postgres tells the queue exactly which units are free. */
@Injectable()
export class QueueEnforcer {
  constructor(
    private readonly stock: StockStore,
    private readonly records: RecordStore,
  ) {}

  /** @returns whether all lanes sell, and Postgres has decided their earlier reservations. @throws InfrastructureError */
  async enforce(saleId: string, lanes: number): Promise<boolean> {
    const drained = await Promise.all(Array.from({ length: lanes }, (_, lane) => this.enforceIn(keysOf(saleId, lane))));
    return drained.every(Boolean);
  }

  /** Overdue reservations are ignored, because a dead letter must not stop the queue. Redis still keeps their units from any grant. */
  private async enforceIn(keys: LaneKeys): Promise<boolean> {
    const { isSelling, sinceMs, nowMs } = await this.stock.enforceQueue(keys);
    if (!isSelling) return false;
    if (nowMs - sinceMs > overdueMs) return true;
    // The highest decided number would not do: several order processes decide reservations out of order.
    let cursor: string | null = null;
    do {
      const page = await this.records.list(keys, cursor, recordsPage);
      if (page.rows.some((row) => row.version === 0 && row.reservedAtMs <= sinceMs && !isOverdue(row, nowMs)))
        return false;
      cursor = page.cursor;
    } while (cursor !== null);
    return true;
  }
}

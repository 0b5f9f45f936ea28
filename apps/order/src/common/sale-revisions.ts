import type { Transaction } from '@floodgate/platform';
import QuickLRU from 'quick-lru';

/** Tells whether this process has changed some rows of a sale, which Postgres could only tell by reading all of them. */
export class SaleRevisions {
  private readonly bySale = new QuickLRU<string, number>({ maxSize: 10_000 });
  private latest = 0;

  note(tx: Transaction, saleId: string): void {
    tx.afterCommit(() => void this.bySale.set(saleId, ++this.latest));
  }

  of(saleId: string): number {
    return this.bySale.get(saleId) ?? 0;
  }
}

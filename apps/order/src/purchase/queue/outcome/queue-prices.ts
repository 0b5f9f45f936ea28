import { Injectable } from '@nestjs/common';
import { QueueEmails } from './queue-emails.js';
import { readOffer, type QueueSale } from '../state/queue-sales.js';
import { QueueStore } from '../state/queue.store.js';
import { entryColumns, writeSkipReasons, type Entry } from '../state/entry-sql.js';
import { skipReasonAt } from '../entry/entry-views.js';

const entriesAtOnce = 5_000;

/**
 * Marks the entries that have to accept a new price, and unmarks those that no longer do. The dispatcher never reads marked entries, so a
 * rise that affects the whole queue does not slow down later rounds. It allocates nothing until the marks match the sale's version.
 */
@Injectable()
export class QueuePrices {
  constructor(
    private readonly queues: QueueStore,
    private readonly emails: QueueEmails,
  ) {}

  async reprice(sale: QueueSale): Promise<void> {
    for (let after: number | null = 0; after !== null;) after = await this.repricePage(sale, after);
  }

  /** Returns the `after` of the next page, or null at the end. */
  private repricePage(sale: QueueSale, after: number): Promise<number | null> {
    return this.queues.change(sale.saleId, async (tx, queue) => {
      if (queue.pricedVersion >= sale.version) return null;
      await tx.query('SET LOCAL enable_bitmapscan = off');
      const page = await tx.query<Entry & { rid: string | null }>(
        `SELECT ${entryColumns}, w.rid FROM wish w WHERE sale_id = $1 AND number > $2 ORDER BY number LIMIT $3`,
        [sale.saleId, after, entriesAtOnce],
      );
      const offer = await readOffer(tx, sale, page);
      const waiting = page.filter(({ rid }) => rid === null);
      const changed = waiting.flatMap((entry) => {
        const skipReason = skipReasonAt(entry, offer.totalOf(entry.items));
        return skipReason === entry.skipReason ? [] : { ...entry, skipReason };
      });
      await writeSkipReasons(tx, sale.saleId, changed);
      await this.emails.askForPrice(tx, sale, waiting, offer);
      if (page.length === entriesAtOnce) return page.at(-1)!.number;
      queue.pricedVersion = sale.version;
      return null;
    });
  }
}

import { isRehearsal } from '@floodgate/contracts';
import { Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InventoryStore } from '../../stock/inventory/inventory.store.js';
import { SaleTurns } from '../../purchase/gate/sale-turns.js';
import { entryColumns, type Entry } from '../state/entry-sql.js';
import { lockQueue } from '../state/queue-row.js';
import { servedUntilMs, type QueueSale } from '../state/queue-sales.js';
import { canFill } from './chances.js';
import { readSupply } from './supply.js';

const pageSize = 1_000;

/** SQL: the queue `q` has entries that the announcer has yet to consider. */
export const hasUnannouncedSql = `(q.phase = 'ranked'
  AND (SELECT number FROM wish WHERE sale_id = q.sale_id ORDER BY number DESC LIMIT 1) > q.waitlisted_up_to) IS TRUE`;

/**
 * Publishes `queue.waitlisted` for entries whose items have sold out. The dispatcher serves every entry that it can, so each one soon
 * either wins or is on the waitlist, and a single pass in order of arrival is enough. The queue's row has the position.
 */
@Injectable()
export class WaitlistAnnouncer {
  constructor(
    private readonly turns: SaleTurns,
    private readonly inventory: InventoryStore,
    private readonly outbox: Outbox,
  ) {}

  /** Holds the queue's lock for one page, and stops at the first entry that may still win. */
  async announceNextPage(sale: QueueSale): Promise<'more' | 'done'> {
    const { saleId, copy } = sale;
    if (!copy || isRehearsal(saleId) || copy.readAtMs < sale.opensAtMs || copy.readAtMs >= servedUntilMs(sale))
      return 'done';
    return this.turns.transaction(saleId, async (tx) => {
      await lockQueue(tx, saleId);
      const page = await readPage(tx, saleId);
      const supply = await readSupply(tx, copy, this.inventory);
      const free = new Map(supply.map((item) => [item.itemId, item.free]));
      const firstUndecided = page.findIndex((entry) => entry.isCompeting && canFill(entry, free));
      const decided = firstUndecided < 0 ? page : page.slice(0, firstUndecided);
      if (decided.length === 0) return 'done';

      await tx.query('UPDATE queue SET waitlisted_up_to = $2 WHERE sale_id = $1', [saleId, decided.at(-1)!.entryId]);
      const accountIds = decided.filter(({ isCompeting }) => isCompeting).map(({ accountId }) => accountId);
      if (accountIds.length > 0) await this.outbox.add(tx, 'queue.waitlisted', [{ saleId, accountIds }]);
      return decided.length === pageSize ? 'more' : 'done';
    });
  }
}

/** An entry that is being skipped, such as one that has yet to accept a price, isn't waiting for stock. */
async function readPage(tx: Transaction, saleId: string): Promise<(Entry & { isCompeting: boolean })[]> {
  // See `Database.page`.
  await tx.query('SET LOCAL enable_bitmapscan = off');
  return tx.query(
    `SELECT ${entryColumns}, w.rid IS NULL AND w.skip_reason IS NULL AS "isCompeting" FROM wish w
     WHERE sale_id = $1 AND number > (SELECT waitlisted_up_to FROM queue WHERE sale_id = $1) ORDER BY number LIMIT $2`,
    [saleId, pageSize],
  );
}

import { isRehearsal, type ItemSupply } from '@floodgate/contracts';
import { Database, Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InventoryStore } from '../../stock/inventory/inventory.store.js';
import { isWaveDue } from '../../stock/stock-change/add-waves.job.js';
import { SaleTurns } from '../../purchase/gate/sale-turns.js';
import { entryColumns, type Entry } from '../state/entry-sql.js';
import { lockQueue } from '../state/queue-row.js';
import { servedUntilMs, type QueueSale } from '../state/queue-sales.js';
import { canFill } from './chances.js';
import { readSupply } from './supply.js';

const pageSize = 1_000;

/**
 * Publishes `queue.waitlisted` for entries whose items have sold out. The dispatcher serves every entry that it can, so each one soon
 * either wins or is on the waitlist, and a single pass in order of arrival is enough. The queue's row has the position.
 */
@Injectable()
export class WaitlistAnnouncer {
  constructor(
    private readonly database: Database,
    private readonly turns: SaleTurns,
    private readonly inventory: InventoryStore,
    private readonly outbox: Outbox,
  ) {}

  /** Announces one page, and stops at the first entry that may still win. */
  async announceNextPage(sale: QueueSale): Promise<'more' | 'done'> {
    const { saleId, copy } = sale;
    if (!copy || isRehearsal(saleId) || copy.readAtMs < sale.opensAtMs || copy.readAtMs >= servedUntilMs(sale))
      return 'done';
    // These reads need no lock. Entries are committed in the order of their IDs, and reading the supply first means that
    // an entry which takes the last unit in between is seen to have won.
    const supply = await this.database.transaction(async (tx) =>
      (await isWaveDue(tx, saleId)) ? null : readSupply(tx, copy, this.inventory),
    );
    if (!supply) return 'done';
    const page = await readPage(this.database, saleId);
    // Leftovers that are due arrive in a moment, and may fill any entry.
    const isArriving = ({ leftoversAtMs = Infinity }: ItemSupply): boolean => leftoversAtMs <= copy.readAtMs;
    const free = new Map(supply.map((item) => [item.itemId, isArriving(item) ? Infinity : item.free]));
    const firstUndecided = page.findIndex((entry) => entry.isCompeting && canFill(entry, free));
    const decided = firstUndecided < 0 ? page : page.slice(0, firstUndecided);
    if (decided.length === 0) return 'done';

    const accountIds = decided.filter(({ isCompeting }) => isCompeting).map(({ accountId }) => accountId);
    await this.turns.transaction(saleId, async (tx) => {
      await lockQueue(tx, saleId);
      const isFirst = await moveCursor(tx, saleId, decided[0]!.entryId, decided.at(-1)!.entryId);
      if (isFirst && accountIds.length > 0) await this.outbox.add(tx, 'queue.waitlisted', [{ saleId, accountIds }]);
    });
    return decided.length === pageSize ? 'more' : 'done';
  }
}

/** An entry that is being skipped, such as one that has yet to accept a price, isn't waiting for stock. */
function readPage(database: Database, saleId: string): Promise<(Entry & { isCompeting: boolean })[]> {
  return database.page(
    `SELECT ${entryColumns}, w.rid IS NULL AND w.skip_reason IS NULL AS "isCompeting" FROM queue_entry w
     WHERE sale_id = $1 AND entry_id > (SELECT waitlisted_up_to FROM queue WHERE sale_id = $1) ORDER BY entry_id LIMIT $2`,
    [saleId, pageSize],
  );
}

/** Returns false if another instance has announced some of these entries in the meantime. */
async function moveCursor(tx: Transaction, saleId: string, firstId: number, lastId: number): Promise<boolean> {
  const { rowCount } = await tx.execute(
    'UPDATE queue SET waitlisted_up_to = $3 WHERE sale_id = $1 AND waitlisted_up_to < $2',
    [saleId, firstId, lastId],
  );
  return rowCount === 1;
}

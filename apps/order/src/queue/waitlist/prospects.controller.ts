import type { RequestOf, ResponseOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { InventoryStore } from '../../stock/inventory/inventory.store.js';
import { readPositions } from '../entry/positions.js';
import { findEntries } from '../state/entry-sql.js';
import { readQueue } from '../state/queue-row.js';
import { readCopiedSale, servedUntilMs } from '../state/queue-sales.js';
import { chancesOf } from './chances.js';
import { readLateItems, readSupply } from './supply.js';

const notWaitlisted = { prospects: null };

/** Tells the notification service where a buyer on the waitlist stands, at the moment their email is written. */
@Controller()
export class ProspectsController {
  constructor(
    private readonly database: Database,
    private readonly inventory: InventoryStore,
  ) {}

  @Answers('get-prospects')
  async get({ saleId, accountId }: RequestOf<'get-prospects'>): Promise<ResponseOf<'get-prospects'>> {
    const sale = await readCopiedSale(this.database, saleId);
    if (!sale || sale.copy.readAtMs >= servedUntilMs(sale)) return notWaitlisted;
    const [entry] = await findEntries(this.database, sale, [accountId]);
    if (!entry?.rank || entry.rid !== null || entry.skipReason !== null) return notWaitlisted;

    const { items, madeAtMs } = entry;
    const queue = await readQueue(this.database, saleId);
    const position = (await readPositions(this.database, saleId, queue, [entry])).get(entry);
    const supply = await this.database.transaction((tx) => readSupply(tx, sale.copy, this.inventory));
    const late = await readLateItems(this.database, saleId, items, servedUntilMs(sale));
    const inTime = supply.map((item) => (late.has(item.itemId) ? { ...item, unpaid: 0 } : item));
    const chances = position && chancesOf(entry, inTime, position);
    if (!chances) return notWaitlisted;

    const isOpen = sale.state !== 'PAUSED' && sale.copy.readAtMs < sale.closesAtMs;
    const others = supply.filter(
      ({ itemId, free }) => isOpen && free > 0 && !items.some((item) => item.itemId === itemId),
    );
    return {
      prospects: { ...chances, items, enteredAtMs: madeAtMs, availableItemIds: others.map(({ itemId }) => itemId) },
    };
  }
}

import { accept, refuse, refuseInRaffle, type Answer, type Ask } from '@floodgate/contracts';
import { Answers, Batcher, Consume, Database, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { EnterRaffle } from './enter-raffle.js';
import { entriesOfPerson, findEntries, lockRafflesOf, takeOut, type Entry, type EntryPlace } from './entries.sql.js';
import { lockRaffle, readRaffle, refuseMissing } from './raffle.row.js';
import { entryView } from './raffle.views.js';

/** Buyers make, see and take back their entries. All spellings of a mail address share one entry. */
@Controller()
export class EntryController {
  /** All entrants ask for their result at the same moment; a batch costs one round trip. */
  private readonly finder = new Batcher<Pick<Entry, 'saleId' | 'accountId'>, Entry | null>(
    (wanted) => findEntries(this.database, wanted),
    { sizeMax: 256, batchesInFlightMax: 2, gathers: true },
  );

  constructor(
    private readonly database: Database,
    private readonly entering: EnterRaffle,
  ) {}

  @Answers('enter-raffle')
  enter(ask: Ask<'enter-raffle'>): Promise<Answer<'enter-raffle'>> {
    return this.entering.enter(ask);
  }

  @Answers('get-raffle-entry')
  async get({ saleId, accountId }: Ask<'get-raffle-entry'>): Promise<Answer<'get-raffle-entry'>> {
    const entry = await this.finder.ask({ saleId, accountId });
    if (!entry) return refuse('NOT_FOUND', 'You have no entry in this raffle.');
    return accept({ entry: entryView(entry), order: entry.accountId === accountId ? entry.order : null });
  }

  @Answers('withdraw-raffle-entry')
  withdraw({ saleId, accountId }: Ask<'withdraw-raffle-entry'>): Promise<Answer<'withdraw-raffle-entry'>> {
    return this.database.transaction(async (tx) => {
      if (!(await lockRaffle(tx, saleId))) return refuseMissing(tx, saleId);
      const [entry] = await findEntries(tx, [{ saleId, accountId }]);
      if (entry?.rid) return refuseInRaffle('has-order');
      if (entry && !entry.isOver) await takeOut(tx, saleId, [entry], 'withdrawn');
      return accept(null);
    });
  }

  /** Blocked accounts may not buy, so their entries get nothing. A block that ends before the entries do costs no entry. */
  @Consume('order.bar-entries')
  async bar([message]: DeliveryOf<'order.bar-entries'>[]): Promise<void> {
    const blocks = message!.body.entries.filter(({ blocked }) => blocked);
    if (blocks.length === 0) return;
    await this.database.transaction(async (tx) => {
      const entries: (EntryPlace & { untilMs: number })[] = [];
      for (const { accountId, untilMs } of blocks)
        for (const entry of await entriesOfPerson(tx, accountId))
          entries.push({ ...entry, untilMs: untilMs ?? Infinity });
      for (const [saleId, ofRaffle] of await lockRafflesOf(tx, entries)) {
        const { nowMs, entriesCloseAtMs } = (await readRaffle(tx, saleId))!;
        const lasting = ofRaffle.filter(({ untilMs }) => untilMs > Math.max(nowMs, entriesCloseAtMs));
        await takeOut(tx, saleId, lasting, 'blocked');
      }
    });
  }
}

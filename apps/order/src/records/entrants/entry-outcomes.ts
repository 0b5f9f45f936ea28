import { isRaffle, personKeyInSale, type ItemSupply, type PersonScope, type Schema } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderStore } from '../../purchase/order/order.store.js';
import { EntryCheck } from '../../queue/edits/entry-check.js';
import { readPositions, type Position } from '../../queue/entry/positions.js';
import { findEntries, type Entry } from '../../queue/state/entry-sql.js';
import { readQueue, type Queue } from '../../queue/state/queue-row.js';
import { QueueSales, readCopiedSale, readOffer, servedUntilMs, type QueueSale } from '../../queue/state/queue-sales.js';
import { chancesOf } from '../../queue/waitlist/chances.js';
import { readSupply } from '../../queue/waitlist/supply.js';
import { findRaffleEntries, raffleEntriesOfPerson } from '../../raffle/raffle-entries-sql.js';
import { OrderListStore } from '../../purchase/view/order-list.store.js';
import { InventoryStore } from '../../stock/inventory/inventory.store.js';
import { namedAtOf, readTitles } from '../../stock/offer/read-offers.js';
import { linePlacesOf } from '../person/person.store.js';
import { reasonInQueue, reasonInRaffle, reasonOfWinner, soldOutItemIds, type QueueFacts } from './entry-reason.js';
import { findLeftEntry, newestSales, readLeftovers, readOvertakings } from './queue-history-sql.js';

type EntryOutcome = Schema<'EntryOutcome'>;
interface Verdict extends Pick<EntryOutcome, 'reason' | 'chance'> {
  position?: Position | undefined;
  isWaiting?: boolean;
  orderId?: string;
  soldOut?: string[];
  /** The time of the names by which the buyer knows their items. Default: now. */
  namedAt?: Date;
}
type JudgedEntry = Pick<Entry, 'accountId' | 'items' | 'rank' | 'maxTotal'> & Verdict;

const salesMax = 20;
const ordersMax = 100;

/** Explains what became of a person's entry in a queue or raffle, to support and to the buyer alike. It locks no queue or lane. */
@Injectable()
export class EntryOutcomes {
  constructor(
    private readonly database: Database,
    private readonly sales: QueueSales,
    private readonly orders: OrderStore,
    private readonly lists: OrderListStore,
    private readonly inventory: InventoryStore,
  ) {}

  /** The latest entry in each of the person's newest sales, or in the given one. It covers all spellings of the account. */
  async ofPerson(accountId: string, saleId: string | null, within?: PersonScope): Promise<EntryOutcome[]> {
    const outcomes: (EntryOutcome | null)[] = [];
    for (const id of saleId === null ? await this.salesOf(accountId, within) : [saleId])
      outcomes.push(await this.inSale(id, accountId));
    return outcomes.filter((outcome) => outcome !== null);
  }

  /** The spellings of an address share a place in a queue, but never see each other's accounts, orders or raffle entries. */
  async ofBuyer(accountId: string, saleId: string): Promise<EntryOutcome | null> {
    const outcome = await this.inSale(saleId, accountId);
    if (!outcome || outcome.accountId === accountId) return outcome;
    return outcome.kind === 'queue' && outcome.orderId === null ? { ...outcome, accountId } : null;
  }

  private async salesOf(accountId: string, within: PersonScope): Promise<string[]> {
    const places = await linePlacesOf(this.database, [accountId]);
    const raffles = await raffleEntriesOfPerson(this.database, accountId);
    const saleIds = [...places, ...raffles].map(({ saleId }) => saleId);
    const newest = await newestSales(this.database, accountId, saleIds);
    return newest.filter((saleId) => !within || within.saleIds.includes(saleId)).slice(0, salesMax);
  }

  private async inSale(saleId: string, accountId: string): Promise<EntryOutcome | null> {
    const queue = await readQueue(this.database, saleId);
    const sale = queue ? await this.sales.find(saleId) : await readCopiedSale(this.database, saleId);
    if (!sale) return null;
    const kind = sale.copy && isRaffle(sale.copy) ? 'raffle' : 'queue';
    const entry =
      kind === 'raffle' ? await this.inRaffle(sale, accountId) : queue && (await this.inQueue(sale, accountId, queue));
    if (!entry) return null;
    const { itemOf } = await readOffer(this.database, sale, [entry]);
    // A raffle draws no winners for a pulled product, however low their numbers are.
    const isPulled = entry.reason === 'not-drawn' && itemOf(entry.items[0]!.itemId)?.isPulled;
    const titles = await readTitles(this.database, saleId, entry.items, entry.namedAt ?? new Date());
    return {
      saleId,
      saleTitle: sale.title,
      kind,
      accountId: entry.accountId,
      items: entry.items.map(({ itemId, quantity }) => ({
        itemId,
        title: titles.get(itemId) ?? itemOf(itemId)?.title ?? itemId,
        quantity,
        ...(entry.position && { ahead: entry.position(itemId) }),
        ...(entry.soldOut?.includes(itemId) && { soldOut: true }),
      })),
      ...(entry.maxTotal !== null && { maxTotal: { amount: entry.maxTotal, currency: sale.currency } }),
      rank: entry.rank,
      reason: isPulled ? 'item-removed' : entry.reason,
      isWaiting: entry.isWaiting ?? false,
      ...(entry.chance && { chance: entry.chance }),
      orderId: entry.orderId ?? null,
    };
  }

  private async inRaffle({ saleId, state }: QueueSale, accountId: string): Promise<JudgedEntry | null> {
    const [entry] = await findRaffleEntries(this.database, [{ saleId, accountId }]);
    if (!entry) return null;
    const { itemId, number: rank, rid, isOver, outReason } = entry;
    const verdict = rid
      ? await this.ofWinner(rid)
      : { reason: reasonInRaffle(entry, state === 'WITHDRAWN'), isWaiting: !isOver && outReason === null };
    const items = [{ itemId, quantity: 1 }];
    return { accountId: entry.accountId, items, maxTotal: null, rank, namedAt: entry.enteredAt, ...verdict };
  }

  private async inQueue(sale: QueueSale, accountId: string, queue: Queue): Promise<JudgedEntry | null> {
    // An entry that has won is only found under the spelling that made it.
    const orderedAs = (await this.lists.ofPerson(accountId, sale.saleId, ordersMax))
      .map((order) => order.accountId)
      .filter((spelling) => personKeyInSale(sale, spelling) === personKeyInSale(sale, accountId));
    const found = await findEntries(this.database, sale, [...new Set([accountId, ...orderedAs])]);
    const [entry] = found.filter((one) => one !== null).sort((one, other) => other.entryId - one.entryId);
    if (entry?.rid === null) return { ...entry, ...(await this.withoutOrder(sale, entry, queue)) };

    const left = await findLeftEntry(this.database, sale, accountId);
    const hasLeftSince = (left?.rank ?? 0) > (entry?.rank ?? 0);
    if (entry && !hasLeftSince) return { ...entry, ...(await this.ofWinner(entry.rid)) };
    // A place without any request may have been used for a direct reservation, under release 1.4 or earlier.
    if (!left || (left.rank === null && orderedAs.length > 0)) return null;
    return { ...left, accountId, reason: 'left' };
  }

  /** Follows the order that replaced this one, for example after a late payment. */
  private async ofWinner(orderId: string): Promise<Verdict> {
    const order = await this.orders.find(orderId);
    const replacement = order && (await this.lists.later([order])).get(orderId)?.replacedBy;
    if (replacement) return this.ofWinner(replacement);
    return { reason: reasonOfWinner(order), orderId, ...(order && { namedAt: namedAtOf(order) }) };
  }

  private async withoutOrder(sale: QueueSale, entry: Entry, queue: Queue): Promise<Verdict> {
    const isWaiting = queue.nowMs < servedUntilMs(sale);
    const { skipReason, changes } = new EntryCheck(sale, await readOffer(this.database, sale, [entry])).standingOf(
      entry,
    );
    const ending = sale.state === 'WITHDRAWN' ? 'cancelled' : 'ended';
    const { copy } = sale;
    const supply =
      copy && isWaiting ? await this.database.transaction((tx) => readSupply(tx, copy, this.inventory)) : null;
    const facts: QueueFacts = {
      entry: { ...entry, skipReason },
      queue: isWaiting ? 'served' : ending,
      free: await this.freeUnits(sale, entry, supply),
      removedItemIds: [...changes.values()].flatMap(({ kind, itemId }) => (kind === 'unavailable' ? itemId! : [])),
      overtakings: await readOvertakings(this.database, sale.saleId, entry),
    };
    const reason = reasonInQueue(facts);
    const soldOut = reason === 'sold-out' ? soldOutItemIds(facts) : [];
    if (!isWaiting || skipReason) return { reason, isWaiting, soldOut };
    const position = (await readPositions(this.database, sale.saleId, queue, [entry])).get(entry);
    const hasOpened = queue.nowMs >= sale.opensAtMs;
    const chances = position && supply && hasOpened ? chancesOf(entry, supply, position) : null;
    return { reason, isWaiting, soldOut, position, ...(chances && { chance: chances.chance }) };
  }

  /** @param supply null if the sale isn't armed yet, or its queue has ended */
  private async freeUnits(sale: QueueSale, entry: Entry, supply: ItemSupply[] | null): Promise<Map<string, number>> {
    const { saleId, copy, document } = sale;
    if (!copy) return new Map(document!.items.map(({ itemId, quota }) => [itemId, quota]));
    const items = supply ?? (await readLeftovers(this.database, saleId, entry));
    return new Map(items.map(({ itemId, free }) => [itemId, free]));
  }
}

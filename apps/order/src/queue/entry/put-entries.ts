import {
  accept,
  personKeyInSale,
  placePseudonymsOf,
  queueBatchMax,
  queueEntriesMax,
  refuse,
  refuseWithoutQueue,
  type Outcome,
  type Refusal,
} from '@floodgate/contracts';
import { Batchers, Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleTurns } from '../../purchase/gate/sale-turns.js';
import { unlessLocked } from '../../stock/ledger/lane-lock.js';
import {
  essentialsOf,
  findEntries,
  hasSameItems,
  isPartOf,
  writeEntries,
  type FoundEntry,
} from '../state/entry-sql.js';
import { extrasOf } from '../state/extras.js';
import { pseudonymsWithGrant } from '../state/grant-sql.js';
import { addNewcomers } from '../state/newcomer-sql.js';
import { Places, type Person, type Place } from '../state/places.js';
import { followOpening, rankedUpTo, readQueue, type Queue } from '../state/queue-row.js';
import type { Offer, QueueSale } from '../state/queue-sales.js';
import { QueueStore } from '../state/queue.store.js';
import { isAllocated } from './entry-views.js';
import { RequestChecks, saleEnded, unverified, type EntryRequest } from './request-checks.js';

type PersonRequest = EntryRequest & { person: Person };

type Results = Map<PersonRequest, Outcome<FoundEntry>>;

interface Batch {
  sale: QueueSale;
  requests: readonly PersonRequest[];
  checks: RequestChecks;
}

/** What is stored about the people of a batch. */
interface Known {
  queue: Queue;
  /** By request. */
  stored: readonly (FoundEntry | null)[];
  places: Places;
  /** The pseudonyms that have a grant without an order. */
  winners: ReadonlySet<string>;
}

/**
 * Adds and changes entries, in batches so that the queue's lock isn't taken once per buyer. A batch's retries need only a read. Its
 * newcomers are stored by one statement, and everyone else by one transaction. `decide` has the rules for both.
 */
@Injectable()
export class PutEntries {
  private readonly batchers = new Batchers<[saleId: string], [QueueSale, EntryRequest], Outcome<FoundEntry>>(
    (_, all) =>
      this.putAll(
        all.at(-1)![0],
        all.map(([, request]) => request),
      ),
    { sizeMax: 2 * queueBatchMax, batchesInFlightMax: 1, gathers: true },
  );

  constructor(
    private readonly database: Database,
    private readonly queues: QueueStore,
    private readonly turns: SaleTurns,
  ) {}

  /** Resolves once the entry is committed. */
  put(sale: QueueSale, request: EntryRequest): Promise<Outcome<FoundEntry>> {
    return this.batchers.request([sale.saleId], [sale, request]);
  }

  private async putAll(sale: QueueSale, requests: readonly EntryRequest[]): Promise<Outcome<FoundEntry>[]> {
    const checks = await RequestChecks.load(this.database, sale, requests);
    // Don't create a queue if every request will be refused.
    const areAllRefused = requests.every((request) => checks.refusalOfNewcomer(request) !== null);
    if (areAllRefused && !(await readQueue(this.database, sale.saleId)))
      return requests.map((request) => checks.refusalOfNewcomer(request)!);
    if (!(await this.queues.open(sale))) return requests.map(refuseWithoutQueue);
    const all = requests.map((request) => ({ ...request, person: placePseudonymsOf(sale, request.accountId) }));
    const batch = { sale, requests: all, checks };
    const stored = await findEntries(this.database, sale, accountsOf(all));
    const answered = new Map([...answerRetries(batch, stored), ...(await this.joinNewcomers(batch, stored))]);
    // If this part fails, the newcomers stay stored, and their repeated requests count as retries.
    const others = { sale, requests: all.filter((request) => !answered.has(request)), checks };
    const results =
      others.requests.length > 0 ? await this.queues.change(sale.saleId, (tx, queue) => write(tx, queue, others)) : [];
    return all.map((request) => answered.get(request) ?? results.shift()!);
  }

  /** Decides without the lock for those who have neither an entry nor a place. Returns nothing if the decision becomes outdated. */
  private async joinNewcomers({ sale, requests, checks }: Batch, stored: Known['stored']): Promise<Results> {
    const { database } = this;
    const withoutEntry = requests.filter((_, index) => !stored[index]);
    const queue = withoutEntry.length > 0 && (await readQueue(database, sale.saleId));
    if (!queue) return new Map();
    const places = await Places.load(database, queue, peopleOf(withoutEntry));
    const newcomers = withoutEntry.filter(({ person }) => !places.find(person));
    followSale(queue, sale);
    const known = { queue, stored: [], places, winners: new Set<string>() };
    const { results, entries } = decide({ sale, requests: newcomers, checks }, known);

    const validUntilMs = Math.min(sale.closesAtMs, queue.phase === 'joining' ? queue.drawAtMs : Infinity);
    const add = (): Promise<number | null> => addNewcomers(database, sale, { queue, entries, validUntilMs });
    // A single statement isn't retried after a lock time-out, so that case also falls back to the transaction.
    const shift = entries.length > 0 ? await unlessLocked(this.turns.run(sale.saleId, add)) : 0;
    if (shift === null) return new Map();
    return new Map(results.map((result, index) => [newcomers[index]!, movedBack(result, shift)]));
  }
}

/**
 * Answers the requests that change nothing. If they waited for the lock, retries would keep each other from being answered in time
 * during an overload. A request that follows a change by the same person is left to {@link write}, which knows the change.
 */
function answerRetries({ sale, requests }: Batch, stored: Known['stored']): Results {
  const results: Results = new Map();
  const changing = new Set<string>();
  for (const [index, request] of requests.entries()) {
    const key = personKeyInSale(sale, request.accountId);
    const result = changing.has(key) ? null : resultOfRetry(stored[index], request);
    if (result) results.set(request, result);
    else changing.add(key);
  }
  return results;
}

/** Decides and stores any requests. Runs under the queue's lock. */
async function write(tx: Transaction, queue: Queue, batch: Batch): Promise<Outcome<FoundEntry>[]> {
  const { sale, requests } = batch;
  followSale(queue, sale);
  const stored = await findEntries(tx, sale, accountsOf(requests));
  const involved = [...peopleOf(requests), ...stored.flatMap((entry) => (entry ? [[entry.pseudonym]] : []))];
  const places = await Places.load(tx, queue, involved);
  const mayHaveWon = rankedUpTo(queue) > 0 ? involved.filter((person) => places.find(person)) : [];
  const winners = await pseudonymsWithGrant(tx, sale.saleId, mayHaveWon.flat());
  const { results, entries } = decide(batch, { queue, stored, places, winners });
  await places.save(tx);
  await writeEntries(tx, sale, entries);
  return results;
}

function followSale(queue: Queue, sale: QueueSale): void {
  followOpening(queue, sale.opensAtMs);
  // The prices may have changed since they were read. If so, the next round compares them with the entries again.
  queue.pricedVersion = Math.min(queue.pricedVersion, sale.version);
}

/** Decides the requests in order of arrival, and takes their places. Also returns the entries to store. */
function decide(
  { sale, requests, checks }: Batch,
  { queue, stored, places, winners }: Known,
): { results: Outcome<FoundEntry>[]; entries: FoundEntry[] } {
  const written = new Map<string, FoundEntry>();

  const results = requests.map((request, index): Outcome<FoundEntry> => {
    const key = personKeyInSale(sale, request.accountId);
    const latest = written.get(key) ?? stored[index];
    const waiting = latest?.rid === null ? latest : null;

    // Retries come first, because they must succeed even if a new request would be refused by now.
    const repeated = resultOfRetry(latest, request);
    if (repeated) return repeated;

    // After the close, only those who are still waiting can change their entry or accept a price.
    if (!waiting && queue.nowMs >= sale.closesAtMs) return saleEnded();
    // A buyer who has just reserved a product separately must be able to drop it from their entry before paying.
    const refusal = checks.refusalOf(request, waiting && isPartOf(request, waiting) ? 'none' : 'unpaid');
    if (refusal) return refusal;
    // The upgrade has yet to give this entry a place.
    if (waiting && !waiting.pseudonym) return refuse('UNAVAILABLE', 'waiting-line-unavailable');
    const person = waiting ? [waiting.pseudonym] : request.person;
    if (person.some((pseudonym) => winners.has(pseudonym))) return refuse('UNAVAILABLE', 'order-queued');
    if (!request.isVerified && !places.findActive(person)) return unverified();

    const place = places.takeForEntry(person);
    if (place === 'full') return refuse('LIMIT_REACHED', 'queue-full', { limit: queueEntriesMax, scope: 'sale' });
    const entry = entryOf(request, waiting ?? place, checks.offer, queue.nowMs);
    written.set(key, entry);
    return accept(entry);
  });
  return { results, entries: [...written.values()] };
}

const accountsOf = (requests: readonly PersonRequest[]): string[] => requests.map(({ accountId }) => accountId);
const peopleOf = (requests: readonly PersonRequest[]): Person[] => requests.map(({ person }) => person);

const movedBack = (result: Outcome<FoundEntry>, shift: number): Outcome<FoundEntry> =>
  result.ok && result.value.rank !== null ? accept({ ...result.value, rank: result.value.rank + shift }) : result;

/** Null unless the request repeats the buyer's last entry, or comes too late to change it. */
function resultOfRetry(latest: FoundEntry | null | undefined, request: EntryRequest): Outcome<FoundEntry> | null {
  if (!latest) return null;
  if (hasActiveWin(latest, request)) return hasSameItems(latest, request) ? accept(latest) : hasOrder(latest);
  return latest.rid === null && isRepeated(latest, request) ? accept(latest) : null;
}

/** Whether the buyer's last entry has won and still counts. The request is then a retry or a late change, not a second purchase. */
function hasActiveWin(entry: FoundEntry, { after }: EntryRequest): boolean {
  return isAllocated(entry) || (entry.order?.isClosed === false && after !== entry.rid);
}

/** A retry changes nothing. In particular, one without `maxTotal` does not accept a price that has risen since. */
const isRepeated = (entry: FoundEntry, request: EntryRequest): boolean =>
  hasSameItems(entry, request) &&
  entry.allowPartial === request.allowPartial &&
  essentialsOf(entry).sort().join() === essentialsOf(request).sort().join() &&
  (request.maxTotal ?? entry.maxTotal) === entry.maxTotal;

function entryOf(
  request: EntryRequest,
  { pseudonym, rank }: Pick<Place, 'pseudonym' | 'rank'>,
  offer: Offer,
  madeAtMs: number,
): FoundEntry {
  const { accountId, mailDomain, network, ipHash, items, allowPartial, essentialItemIds, maxTotal } = request;
  return {
    entryId: 0, // Postgres assigns it.
    accountId,
    mailDomain,
    network,
    pseudonym,
    ipHash,
    items,
    allowPartial,
    essentialItemIds: essentialItemIds?.length ? essentialItemIds : null,
    extraItemIds: extrasOf(request, offer),
    maxTotal: maxTotal ?? offer.totalOf(items),
    rank,
    skipReason: null,
    madeAtMs,
    rid: null,
    grantedItems: null,
    order: null,
  };
}

const hasOrder = ({ rid }: FoundEntry): Refusal =>
  refuse('INVALID_TRANSITION', 'queue-entry-has-order', { reservationId: rid });

import {
  accept,
  personKeyInSale,
  placePseudonymsOf,
  queueBatchMax,
  queueEntriesMax,
  refuse,
  refusePrice,
  refuseProductLimit,
  refuseUnpaid,
  refuseWithoutQueue,
  type Outcome,
  type Refusal,
  type RequestOf,
} from '@floodgate/contracts';
import { Batchers, Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { readPricedItems, refusalForTotal } from '../../stock/offer/present-prices.js';
import type { BrokenLimit, Hoarding } from '../../purchase/steps/purchase-limits.js';
import { BuyerLimits } from '../buyer-limits.js';
import { pseudonymsWithGrant } from '../state/grant-sql.js';
import { followOpening, rankedUpTo, readQueue, type Queue } from '../state/queue-row.js';
import { readOffer, servedUntilMs, type QueueSale } from '../state/queue-sales.js';
import { QueueStore } from '../state/queue.store.js';
import { lineNumberOf, Places, type Person } from '../state/places.js';
import {
  essentialsOf,
  findEntries,
  hasSameItems,
  isPartOf,
  writeEntries,
  type FoundEntry,
} from '../state/entry-sql.js';
import { extrasOf } from '../state/extras.js';
import { isAllocated } from './entry-views.js';

export type EntryRequest = RequestOf<'put-queue-entries'>['entries'][number] & {
  /** The deprecated waitlist API promises today's price, and lets a buyer who has an order enter again without naming it in `after`. */
  viaDeprecatedApi?: boolean;
};

/** A request after the checks that need no lock. Its `refusal` is held back, because a retry of a stored entry must still succeed. */
interface Checked extends EntryRequest {
  person: Person;
  total: number;
  extraItemIds: string[] | null;
  refusal: Refusal | null;
  /** The refusal without the limit of unpaid reservations. */
  refusalIfReduced: Refusal | null;
}

/** Adds and changes entries. Concurrent requests share one transaction, so the queue's lock is taken once per batch, not per buyer. */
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
  ) {}

  /** Resolves once the entry is committed. */
  put(sale: QueueSale, request: EntryRequest): Promise<Outcome<FoundEntry>> {
    return this.batchers.request([sale.saleId], [sale, request]);
  }

  private async putAll(sale: QueueSale, requests: readonly EntryRequest[]): Promise<Outcome<FoundEntry>[]> {
    const checked = await this.check(sale, requests);
    const isClosed = (sale.copy?.readAtMs ?? Date.now()) >= sale.closesAtMs;
    const areAllRefused = isClosed || checked.every(({ refusal, isVerified }) => refusal !== null || !isVerified);
    // Don't create a queue if every request will be refused.
    if (areAllRefused && !(await readQueue(this.database, sale.saleId)))
      return checked.map(({ refusal }) => (isClosed ? saleEnded() : (refusal ?? unverified())));
    if (!(await this.queues.open(sale))) return checked.map(refuseWithoutQueue);
    return this.queues.change(sale.saleId, (tx, queue) => write(tx, queue, sale, checked));
  }

  private async check(sale: QueueSale, requests: readonly EntryRequest[]): Promise<Checked[]> {
    const offer = await readOffer(this.database, sale, requests);
    const nowMs = sale.copy?.readAtMs ?? Date.now();
    const limits = new BuyerLimits(sale, offer.limits);
    if (nowMs >= sale.opensAtMs) await limits.load(this.database, requests);
    const keepingPrice = requests.flatMap(({ viaDeprecatedApi, items }) =>
      viaDeprecatedApi ? items.map(({ itemId }) => itemId) : [],
    );
    const pricesToKeep =
      keepingPrice.length > 0 && sale.copy ? await readPricedItems(this.database, sale.saleId, keepingPrice) : null;

    const refusalOf = (request: EntryRequest, total: number, hoarding: Hoarding): Refusal | null => {
      const { items, maxTotal = Infinity } = request;
      if (nowMs >= servedUntilMs(sale)) return saleEnded();
      const unknown = items.find(({ itemId }) => !offer.limits.ofItem(itemId));
      if (unknown) return refuse('ITEM_NOT_FOUND', 'item-not-in-sale', { itemId: unknown.itemId });
      const broken = limits.brokenBy(request, hoarding);
      if (broken) return refuseLimit(broken);
      if (request.viaDeprecatedApi && pricesToKeep) return refusalForTotal(pricesToKeep, items, maxTotal, nowMs);
      return total > maxTotal ? refusePrice(total, maxTotal, sale.currency) : null;
    };
    return requests.map((request) => {
      const total = offer.totalOf(request.items);
      const refusal = refusalOf(request, total, 'unpaid');
      return {
        ...request,
        person: placePseudonymsOf(sale, request.accountId),
        total,
        extraItemIds: extrasOf(request, offer),
        refusal,
        refusalIfReduced: refusal && refusalOf(request, total, 'none'),
      };
    });
  }
}

/** Decides the requests in order of arrival, and stores the accepted ones. Runs under the queue's lock. */
async function write(
  tx: Transaction,
  queue: Queue,
  sale: QueueSale,
  requests: readonly Checked[],
): Promise<Outcome<FoundEntry>[]> {
  followOpening(queue, sale.opensAtMs);
  // The prices may have changed since the check. If so, the next round compares them with the entries again.
  queue.pricedVersion = Math.min(queue.pricedVersion, sale.version);
  const accountIds = requests.map(({ accountId }) => accountId);
  const stored = await findEntries(tx, sale, accountIds);
  const people = [
    ...requests.map(({ person }) => person),
    ...stored.flatMap((entry) => (entry ? [[entry.pseudonym]] : [])),
  ];
  const places = await Places.load(tx, queue, people);
  const mayHaveWon = rankedUpTo(queue) > 0 ? people.filter((person) => places.find(person)) : [];
  const winners = await pseudonymsWithGrant(tx, sale.saleId, mayHaveWon.flat());
  const written = new Map<string, FoundEntry>();

  const results = requests.map((checked, index): Outcome<FoundEntry> => {
    const key = personKeyInSale(sale, checked.accountId);
    const latest = written.get(key) ?? stored[index];
    const waiting = latest?.rid === null ? latest : null;
    // A buyer who has just reserved a product separately must be able to drop it from their entry before paying.
    const sent = waiting && isPartOf(checked, waiting) ? { ...checked, refusal: checked.refusalIfReduced } : checked;
    const request = latest?.skipReason === 'price-changed' ? atCurrentPrice(sent, sale) : sent;
    if (latest && hasActiveWin(latest, request)) {
      if (hasSameItems(latest, request)) return accept(latest);
      return request.viaDeprecatedApi ? beingOrdered() : hasOrder(latest);
    }
    if (waiting && isRepeated(waiting, request)) return accept(waiting);
    // After the close, only those who are still waiting can change their entry or accept a price.
    if (!waiting && queue.nowMs >= sale.closesAtMs) return saleEnded();
    if (request.refusal) return request.refusal;
    // An earlier release has just added this entry, and `QueueUpgradeJob` has yet to give it a place.
    if (waiting && !waiting.pseudonym) return refuse('UNAVAILABLE', 'waiting-line-unavailable');
    const person = waiting ? [waiting.pseudonym] : request.person;
    if (person.some((pseudonym) => winners.has(pseudonym))) return beingOrdered();
    if (!request.isVerified && !places.findActive(person)) return unverified();
    const place = places.take(person);
    if (place === 'full') return refuseFullQueue();
    places.setEntry(place, true);
    const ranking = waiting ?? { pseudonym: place.pseudonym, rank: place.rank, lineNumber: lineNumberOf(place) };
    written.set(key, entryOf(request, ranking, queue.nowMs));
    return accept(written.get(key)!);
  });
  await places.save(tx);
  await writeEntries(tx, sale, [...written.values()]);
  return results;
}

/** Once a buyer is asked to accept a price, repeating a request to the deprecated API must neither accept it silently nor restore the old one. */
function atCurrentPrice(request: Checked, { currency }: QueueSale): Checked {
  const { total, maxTotal = total, refusal } = request;
  return {
    ...request,
    viaDeprecatedApi: false,
    refusal: refusal ?? (total > maxTotal ? refusePrice(total, maxTotal, currency) : null),
  };
}

/** Whether the buyer's last entry has won and still counts. The request is then a retry or a late change, not a second purchase. */
function hasActiveWin(entry: FoundEntry, { after, viaDeprecatedApi }: Checked): boolean {
  return isAllocated(entry) || (entry.order?.isClosed === false && !viaDeprecatedApi && after !== entry.rid);
}

/** A retry changes nothing. In particular, one without `maxTotal` does not accept a price that has risen since. */
const isRepeated = (entry: FoundEntry, request: Checked): boolean =>
  hasSameItems(entry, request) &&
  entry.allowPartial === request.allowPartial &&
  essentialsOf(entry).sort().join() === essentialsOf(request).sort().join() &&
  (request.viaDeprecatedApi
    ? entry.keepsPrice && entry.skipReason !== 'part-costs-more'
    : (request.maxTotal ?? entry.maxTotal) === entry.maxTotal);

function entryOf(
  {
    accountId,
    mailDomain,
    network,
    ipHash,
    items,
    allowPartial,
    essentialItemIds,
    extraItemIds,
    maxTotal,
    total,
    viaDeprecatedApi = false,
  }: Checked,
  { pseudonym, rank, lineNumber }: Pick<FoundEntry, 'pseudonym' | 'rank' | 'lineNumber'>,
  madeAtMs: number,
): FoundEntry {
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
    extraItemIds,
    maxTotal: maxTotal ?? (viaDeprecatedApi ? null : total),
    keepsPrice: viaDeprecatedApi,
    rank,
    lineNumber,
    skipReason: null,
    madeAtMs,
    rid: null,
    grantedItems: null,
    order: null,
  };
}

function refuseLimit({ scope, limit, itemId }: BrokenLimit): Refusal {
  if (scope === 'unpaid') return refuseUnpaid(limit);
  if (scope === 'product') return refuseProductLimit(limit, itemId);
  return refuse('LIMIT_REACHED', 'limit-reached', { limit, scope });
}

const refuseFullQueue = (): Refusal => refuse('LIMIT_REACHED', 'queue-full', { limit: queueEntriesMax, scope: 'sale' });
const saleEnded = (): Refusal => refuse('SALE_ENDED', 'sale-ended');
const unverified = (): Refusal => refuse('CHALLENGE_FAILED', 'solution-needed');
const beingOrdered = (): Refusal => refuse('UNAVAILABLE', 'order-queued');
const hasOrder = ({ rid }: FoundEntry): Refusal =>
  refuse('INVALID_TRANSITION', 'queue-entry-has-order', { reservationId: rid });

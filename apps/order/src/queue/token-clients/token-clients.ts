import { placePseudonymsOf, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { limitsOf } from '../../purchase/steps/hold-stock.js';
import type { PurchaseWork } from '../../purchase/steps/purchase.js';
import type { NewGrant } from '../state/grant-sql.js';
import { Places, type Place } from '../state/places.js';
import type { Queue } from '../state/queue-row.js';
import { servedUntilMs, type QueueSale } from '../state/queue-sales.js';
import type { QueueSettings } from '../state/queue-settings.js';
import { advanceCalls, areCallsOpen, noCalls, withSoldOut } from './calls.js';
import { nobodyAwaited, readAwaited, saveAttempts, type Awaited, type StoredAttempt } from './silent-places.js';

type Attempt = RequestOf<'reserve-in-queue'>['attempts'][number];
type Result = ResponseOf<'reserve-in-queue'>['results'][number];
type Units = ReadonlyMap<string, number>;

/** What entry tokens add to a round. Without tokens, all of it is empty. */
export interface TokenClaims extends Awaited {
  /** The place whose rank a direct attempt may use, by reservation. */
  places: ReadonlyMap<string, Place>;
}

/**
 * A round's only contact with entry-token clients. They hold a rank without saying what they want, and reserve directly once their
 * number is called, so units are kept for them in the meantime. In a queue without tokens, nothing here affects who wins.
 */
export class TokenClients {
  /** This round's attempts that came with a token, by reservation. */
  private readonly present = new Map<string, StoredAttempt>();

  constructor(
    private readonly queue: Queue,
    private readonly stock: { sale: QueueSale; work: PurchaseWork; wanted: readonly string[]; free: Units },
  ) {}

  /** Whether some of them have yet to be called, or still have time to answer. */
  get areExpected(): boolean {
    return areCallsOpen(this.queue.calls ?? noCalls, this.queue.lastRank);
  }

  /** Calls the numbers that have become due since the last round, at this queue's share of the pace. */
  advance(settings: QueueSettings, share: number): void {
    const { queue } = this;
    const { sale, work, free } = this.stock;
    if (queue.phase !== 'ranked') return;
    queue.calls = advanceCalls(queue.calls ?? noCalls, {
      nowMs: work.nowMs,
      opensAtMs: sale.opensAtMs,
      isSelling: sale.state !== 'PAUSED' && settings.mayCall,
      lastNumber: queue.lastRank,
      silent: this.mayStillReserve ? queue.silent : 0,
      pace: settings.switches['line.calling'] ? settings.callPace * share : 0,
      free,
    });
  }

  async readClaims(attempts: readonly Attempt[]): Promise<TokenClaims> {
    const { saleId, silent, calls } = this.queue;
    const { work, wanted } = this.stock;
    if (silent === 0) return { ...nobodyAwaited, places: new Map() };
    const places = await this.matchTokens(attempts);
    if (!this.mayStillReserve || wanted.length === 0) return { ...nobodyAwaited, places };
    const present = [...this.present.values()].map(({ rank }) => rank);
    const awaited = await readAwaited(work.tx, { saleId, calls: calls ?? noCalls, limits: limitsOf(work, 0), present });
    return { ...awaited, places };
  }

  /** Uses up the winners' tokens, and remembers which attempts have to wait and which items have sold out. */
  async record(grants: readonly NewGrant[], results: ReadonlyMap<string, Result>, unitsLeft: Units): Promise<void> {
    const { queue } = this;
    const { tx, nowMs } = this.stock.work;
    if (queue.hasTokens) {
      const used = await this.useTokens(grants);
      const waiting = [...this.present].flatMap(([rid, attempt]) =>
        results.get(rid)?.word === 'waits' ? attempt : [],
      );
      await saveAttempts(tx, queue.saleId, { waiting, used, nowMs });
    }
    queue.calls = withSoldOut(queue.calls ?? noCalls, queue.silent > 0 ? unitsLeft : new Map());
  }

  /** While numbers are still being called, a buyer without one is told to get one rather than to retry. */
  answer(rid: string, result: Result): Result {
    const { silent, calls, lastRank } = this.queue;
    const isCalling = silent > 0 && (calls ?? noCalls).counter < lastRank;
    return result.word === 'waits' && isCalling && !this.present.has(rid) ? { word: 'needs-number' } : result;
  }

  private get mayStillReserve(): boolean {
    const { sale, work } = this.stock;
    return work.nowMs < Math.min(sale.closesAtMs, servedUntilMs(sale));
  }

  /** An unused token counts for its buyer's first attempt in the round. */
  private async matchTokens(attempts: readonly Attempt[]): Promise<Map<string, Place>> {
    const { sale, work } = this.stock;
    const people = attempts.map(({ accountId }) => placePseudonymsOf(sale, accountId));
    const places = await Places.load(work.tx, this.queue, people);
    const matched = new Map<string, Place>();
    const taken = new Set<Place>();
    for (const [index, { rid, items, isReadmitted }] of attempts.entries()) {
      const place = places.find(people[index]!);
      if (place?.token !== 'silent' || place.rank === null || isReadmitted || taken.has(place)) continue;
      taken.add(place);
      matched.set(rid, place);
      this.present.set(rid, { rank: place.rank, items });
    }
    return matched;
  }

  /** Returns the ranks that the grants have used. */
  private async useTokens(grants: readonly NewGrant[]): Promise<number[]> {
    const { tx } = this.stock.work;
    const used = grants.flatMap(({ pseudonym, rank }) => (pseudonym && rank ? { person: [pseudonym], rank } : []));
    const people = used.map(({ person }) => person);
    const places = await Places.load(tx, this.queue, people);
    for (const { person, rank } of used) {
      const place = places.find(person);
      if (place?.rank === rank) places.setToken(place, false);
    }
    await places.save(tx);
    return used.map(({ rank }) => rank);
  }
}

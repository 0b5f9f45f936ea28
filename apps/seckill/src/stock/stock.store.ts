import { packItems, unpackItems } from '@floodgate/contracts';
import type {
  Allotment,
  AwaitedLeftovers,
  Attempt,
  AttemptResult,
  Decided,
  Reservation,
  SyncRow,
} from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { Redis } from 'ioredis';
import type { LaneKeys } from './lane-keys.js';
import { readNote, writeNote } from './lane-record.js';
import { refusalOf } from './redis-script.js';
import { scripts } from './scripts.js';
import { syncSteps } from './sync-steps.js';

/**
 * An attempt as the reserve script gets it. With the gate `operator`, an operator takes units out of sale, so limits and a pause do not
 * apply. With the gate `transfer`, the units are for another lane, even after the end of the sale. With the gate `granted`, the sale's queue
 * has allocated the units; `granted-readmitted` is the same for a late payment.
 */
export type ReserveAttempt = Omit<Attempt, 'gate'> & {
  gate: Attempt['gate'] | 'operator' | 'transfer' | 'granted' | 'granted-readmitted';
};

/** The results that an attempt can have in the reserve script. */
export const attemptWords = [
  'reserved',
  'replayed',
  'key-reused',
  'not-open',
  'paused',
  'ended',
  'gated',
  'item-not-found',
  'limit-reached',
  'queued',
  'sold-out',
  'overloaded',
  'malformed',
] as const;
export type AttemptWord = (typeof attemptWords)[number];

/** `queued`: nothing was reserved, because the sale's queue has to decide. This word never leaves seckill. */
export type LaneResult = Omit<AttemptResult, 'word'> & { word: AttemptResult['word'] | 'queued' };

/** `malformed`: the attempt has a form that the gateway always refuses. */
export type StockResult = LaneResult | { word: 'malformed' };

/** The reply to a request whose attempts were decided. Several attempts in one request are called a batch. */
export interface DecidedBatch {
  word: 'selling';
  nowMs: number;
  /** One result per attempt, in the same order. */
  results: StockResult[];
  /** New and repeated reservations whose message the broker has not confirmed. */
  unconfirmed: Reservation[];
  /** Indexes of the attempts that must not be answered before the broker has confirmed these messages. */
  waiting: number[];
  /** The relay entry of the new reservations; '' if there are none. */
  relayId: string;
}

/**
 * The reply to a request with several attempts. `selling`: the attempts were decided. `unknown`: the reply was lost, so the script may have
 * run. `moved`: another server of the cluster has the lane, or will have it. After all words except `selling` and `unknown`, nothing was
 * changed.
 */
export type BatchReply =
  | DecidedBatch
  | { word: 'forgotten' | 'stale-epoch' | 'not-selling' | 'late'; nowMs: number; epoch: number }
  | { word: 'no-script' | 'moved' | 'refused' | 'unknown'; detail: string };

/**
 * The result of a sync, with the numbers of changed rows. `allotment-unknown`: nothing was changed, because Redis has lost the lane's
 * earlier allotment. The lane must be loaded again.
 */
export interface Synced {
  word: 'synced' | 'no-lane' | 'allotment-unknown';
  applied: number;
  adopted: number;
  /** Rows with higher numbers than Redis has given, although the lane sells. They show that Redis has lost reservations. */
  behind: number;
  /** Allotments that were newer than those in Redis. */
  restocked: number;
}

/**
 * If Postgres is further behind than this, new reservations are refused, because no buyer should wait longer for the order. It is long
 * enough for a restart of the order service, and for the load at an opening.
 */
export const decidedWithinMs = 30_000;

const refusals: Readonly<Record<string, 'no-script' | 'moved'>> = {
  NOSCRIPT: 'no-script',
  MOVED: 'moved',
  ASK: 'moved',
};

/** Changes the stock of a lane: decides buyers' attempts, and applies the decisions of Postgres. {@link RecordStore} reads it. */
@Injectable()
export class StockStore {
  constructor(private readonly redis: Redis) {}

  /**
   * Decides several attempts for one lane in one call. Never throws: the reply has a word for every fault.
   * @param epoch the lane's epoch as the caller knows it; if Redis has another epoch, all attempts are refused
   * @param deadlineAtMs by Redis's clock; attempts that arrive later are not decided
   * @param withinMs see {@link decidedWithinMs}
   */
  async reserve(
    keys: LaneKeys,
    epoch: number,
    deadlineAtMs: number,
    attempts: readonly ReserveAttempt[],
    withinMs = decidedWithinMs,
  ): Promise<BatchReply> {
    const withNotes = attempts.some((attempt) => writeNote(attempt) !== '');
    const args: (string | number)[] = [epoch, deadlineAtMs, withinMs, withNotes ? 1 : 0];
    for (const attempt of attempts) {
      args.push(attempt.rid, attempt.accountId, attempt.ipHash, attempt.gate, attempt.items);
      if (withNotes) args.push(writeNote(attempt));
    }
    let reply: [string, string, string, string, ...string[]];
    try {
      // Sends only the hash of the script, never its text. If Redis does not have the script, it has restarted and may have lost
      // reservations.
      reply = (await scripts.reserve.traced(() =>
        this.redis.evalsha(
          scripts.reserve.sha,
          8,
          keys.sale,
          keys.stock,
          keys.resv,
          keys.buyer,
          keys.ip,
          keys.relay,
          keys.admitted,
          keys.notes,
          ...args,
        ),
      )) as typeof reply;
    } catch (error) {
      const refusal = refusalOf(error);
      const detail = (error as Error).message;
      return { word: refusal === null ? 'unknown' : (refusals[refusal] ?? 'refused'), detail };
    }
    const [word, nowMs, laneEpoch, relayId, ...decided] = reply;
    if (word === 'selling') return { word, nowMs: Number(nowMs), relayId, ...readDecided(attempts, decided) };
    return {
      word: word as 'forgotten' | 'stale-epoch' | 'not-selling' | 'late',
      nowMs: Number(nowMs),
      epoch: Number(laneEpoch),
    };
  }

  /**
   * Applies rows and allotments of Postgres, if their version is newer. Allotments are sent with the first rows, never after them. If Redis
   * does not have the lane, nothing is applied: the load that creates the lane reads the rows from Postgres.
   * @throws InfrastructureError if Redis is down; the caller must repeat the call
   */
  async sync(keys: LaneKeys, rows: readonly SyncRow[], allotments: readonly Allotment[] = []): Promise<Synced> {
    const total: Synced = { word: 'synced', applied: 0, adopted: 0, behind: 0, restocked: 0 };
    for (const { changes, some } of syncSteps(rows, allotments)) {
      const args: (string | number)[] = [
        changes.length,
        ...changes.flatMap(({ itemId, version, allotment }) => [itemId, version, allotment]),
      ];
      for (const row of some) {
        args.push(
          row.rid,
          row.version,
          row.holds ? 1 : 0,
          row.settled ? 1 : 0,
          row.accountId,
          row.ipHash,
          packItems(row.items),
          row.number,
          row.reservedAtMs,
          (row.countsAsUnpaid ?? (!row.settled || row.abandoned)) ? 1 : 0,
          row.refunded ? packItems(row.refunded) : '',
        );
      }
      const [word, applied, adopted, behind, restocked] = await scripts.sync.run<
        [Synced['word'], number, number, number, number]
      >(this.redis, [keys.sale, keys.stock, keys.resv, keys.buyer, keys.ip, keys.admitted, keys.allotment], args);
      total.word = word;
      total.restocked += restocked;
      total.applied += applied;
      total.adopted += adopted;
      total.behind += behind;
      if (word !== 'synced') break;
    }
    return total;
  }

  /**
   * Notes that these reservations have become orders, exactly as Redis had promised.
   * @param numbers ascending
   * @throws InfrastructureError
   */
  noteDecided(keys: LaneKeys, { epoch, numbers }: Decided): Promise<'noted' | 'other-epoch'> {
    return scripts.decided.run(this.redis, [keys.sale], [epoch, ...numbers]);
  }

  /**
   * Replaces the account in one buyer's reservations by another name, and removes the hash of the IP address.
   * @throws InfrastructureError
   */
  renameBuyer(keys: LaneKeys, rids: readonly string[], name: string): Promise<'renamed' | 'no-lane'> {
    return scripts.renameBuyer.run(this.redis, [keys.resv, keys.buyer, keys.admitted, keys.sale], [name, ...rids]);
  }

  /** Notes which items still expect units from an earlier session, if the version is newer. @throws InfrastructureError */
  awaitLeftovers(keys: LaneKeys, { version, dueAtMs }: AwaitedLeftovers): Promise<'noted' | 'older' | 'no-lane'> {
    return scripts.awaitLeftovers.run(this.redis, [keys.sale, keys.stock], [version, JSON.stringify(dueAtMs)]);
  }

  /** From now on, buyers need a grant from the sale's queue. The times are by Redis's clock. @throws InfrastructureError */
  async enforceQueue(keys: LaneKeys): Promise<{ isSelling: boolean; sinceMs: number; nowMs: number }> {
    const [word, sinceMs, nowMs] = await scripts.enforceQueue.run<['selling' | 'not-selling', string, string]>(
      this.redis,
      [keys.sale],
      [],
    );
    return { isSelling: word === 'selling', sinceMs: Number(sinceMs), nowMs: Number(nowMs) };
  }

  /** Writes the state and the times of the sale, if the version is newer. @throws InfrastructureError */
  changeState(
    keys: LaneKeys,
    { version, state, opensAtMs, closesAtMs }: SaleChange,
  ): Promise<'changed' | 'older' | 'no-lane'> {
    return scripts.changeState.run(this.redis, [keys.sale], [version, state, opensAtMs ?? '', closesAtMs ?? '']);
  }
}

/** A newer version of a sale. Without times, they stay as they are. */
export type SaleChange = { version: number; state: string; opensAtMs?: number; closesAtMs?: number };

/** Results that have only a word. The same objects are used for all attempts. */
const plainResults = new Map<string, StockResult>(
  (['key-reused', 'not-open', 'paused', 'ended', 'gated', 'queued', 'overloaded', 'malformed'] as const).map((word) => [
    word,
    Object.freeze({ word }),
  ]),
);

/** Reads the script's responses to the attempts: `word|detail|...`. @throws Error on an unknown word */
function readDecided(
  attempts: readonly ReserveAttempt[],
  responses: readonly string[],
): Pick<DecidedBatch, 'results' | 'unconfirmed' | 'waiting'> {
  const results: StockResult[] = [];
  const unconfirmed: Reservation[] = [];
  const waiting: number[] = [];
  const named = new Set<string>();
  for (let at = 0; at < attempts.length; at++) {
    const response = responses[at] as string;
    const plain = plainResults.get(response);
    if (plain) {
      results.push(plain);
      continue;
    }
    const details = response.split('|');
    const result = readResult(details);
    results.push(result);
    // For a repeated attempt, the fourth field tells whether the broker's confirmation is missing. The next two have the hash of
    // the IP address and the note of the original attempt.
    const isReplayed = result.word === 'replayed';
    if (isReplayed ? details[3] !== '1' : result.word !== 'reserved') continue;
    waiting.push(at);
    const { rid, accountId, ipHash, items, maxTotal, shopOrderNumber } = attempts[at] as ReserveAttempt;
    // If a request contains the same attempt twice, both wait for the same message.
    if (named.has(rid)) continue;
    named.add(rid);
    unconfirmed.push({
      rid,
      accountId,
      ipHash: isReplayed ? (details[4] ?? '') : ipHash,
      items: unpackItems(items),
      number: result.number as number,
      reservedAtMs: result.reservedAtMs as number,
      ...(isReplayed ? readNote(details[5]) : { maxTotal, shopOrderNumber }),
    });
  }
  return { results, unconfirmed, waiting };
}

function readResult(details: readonly string[]): AttemptResult {
  const [word, a = '', b = '', c] = details as [AttemptWord, ...string[]];
  switch (word) {
    case 'reserved':
    case 'replayed':
      return { word, number: Number(a), reservedAtMs: Number(b) };
    case 'item-not-found':
      return { word, itemId: a };
    case 'limit-reached':
      if (a === 'product') return { word, scope: 'item', limit: Number(b), itemId: c, ofProduct: true };
      if (a === 'unpaid') return { word, scope: 'sale', limit: Number(b), unpaid: true };
      return { word, scope: a as 'item' | 'sale' | 'ip', limit: Number(b) };
    case 'sold-out':
      return { word, itemId: a, remaining: Number(b), mayReturn: c === '1' };
    default:
      throw new Error(`unknown answer of the reserve script: ${details.join('|')}`);
  }
}

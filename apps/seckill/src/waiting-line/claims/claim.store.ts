import { packItems, unpackItems, type AttemptPlace, type SyncRow } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { Redis } from 'ioredis';
import { outage } from '../../stock/redis-script.js';
import { readCalls } from '../calls.js';
import { lineKeysOf } from '../line-keys.js';
import type { Arrival, Claim, Claims } from './claims.js';
import { scripts } from './scripts.js';

/** Longer than a process may take to decide an attempt. After it, the process counts as crashed, and the person may try again. */
const decidingMs = 3_000;
/** A page on a slow connection repeats a waiting attempt within this time. After it, the buyer has left, and the units go to the next. */
export const claimKeptMs = 10_000;

/** An attempt of a buyer in a sale with a line. */
export interface PlacedAttempt {
  rid: string;
  items: string;
  place: AttemptPlace;
}

/** What has become of a claim. With `waits`, it keeps its rank until the buyer tries again. */
export interface ClaimOutcome {
  pseudonym: string;
  rid: string;
  outcome: 'waits' | 'refused' | 'reserved';
  number: number;
  rank: number;
  itemIds: readonly string[];
}

/** Until when all called numbers may come for an item that had run out. 0: it has no units. */
export type Recall = readonly [itemId: string, untilMs: number];

interface Changes {
  outcomes?: readonly ClaimOutcome[];
  recalls?: readonly Recall[];
  /** Reservations that do not use their buyers' places. */
  revoked?: readonly { rid: string; items: string; keptUntilMs: number }[];
}

type Reply = [
  word: 'known' | 'no-line',
  line: [calledTo: number, settledTo: number, joined: number, last: number, calls: string],
  recalls: (string | number)[],
  claims: string[],
  ...attempts: string[],
];

/** Stores which buyers of a line ask for which units now, and which places are used. All seckill processes share it. */
@Injectable()
export class ClaimStore {
  constructor(private readonly redis: Redis) {}

  /**
   * Notes the claims of these attempts, and reads all claims of the line.
   * @param nowMs by Redis's clock
   * @returns null if Redis does not have the line
   * @throws InfrastructureError
   */
  async claim(saleId: string, attempts: readonly PlacedAttempt[], nowMs: number): Promise<Claims | null> {
    const args: (string | number)[] = [nowMs, nowMs + decidingMs, nowMs + claimKeptMs];
    for (const { rid, items, place } of attempts)
      args.push(place.pseudonym, rid, place.number, place.joinedAtMs, place.hasReserved ? 1 : 0, items);
    const keys = lineKeysOf(saleId);
    const reply = await scripts.claim.run<Reply>(this.redis, [keys.line, keys.claims, keys.used, keys.items], args);
    if (reply[0] === 'no-line') return null;
    const [, [calledTo, settledTo, joined, last, calls], recalls, claims, ...arrivals] = reply;
    const all = new Map(pairsOf(claims).map(([pseudonym, text]) => [pseudonym, readClaim(pseudonym, text)]));
    return {
      nowMs,
      line: { calledTo, settledTo, joined, last, calls: readCalls(calls) },
      recalls: new Map(pairsOf(recalls).map(([itemId, untilMs]) => [String(itemId), Number(untilMs)])),
      all: [...all.values()],
      arrivals: arrivals.map((text, at) => readArrival(text, all.get(attempts[at]!.place.pseudonym)!)),
    };
  }

  /** @throws InfrastructureError */
  settle(saleId: string, { outcomes = [], recalls = [], revoked = [] }: Changes): Promise<'noted' | 'no-line'> {
    const { line, claims, used, items, uses } = lineKeysOf(saleId);
    return scripts.settle.run(
      this.redis,
      [line, claims, used, items, uses],
      [JSON.stringify({ outcomes, recalls, revoked })],
    );
  }

  /**
   * Gives the buyers of these reservations their places back. Each gets a claim, so that the units wait a moment for the next attempt.
   * @param nowMs by Redis's clock
   * @throws InfrastructureError
   */
  async revoke(saleId: string, rows: readonly Pick<SyncRow, 'rid' | 'items'>[], nowMs: number): Promise<void> {
    const keptUntilMs = nowMs + claimKeptMs;
    await this.settle(saleId, {
      revoked: rows.map(({ rid, items }) => ({ rid, items: packItems(items), keptUntilMs })),
    });
  }

  /** The items that have ever run out. @throws InfrastructureError */
  async recalls(saleId: string): Promise<Map<string, number>> {
    return new Map(await this.ofItems(saleId, '|recall'));
  }

  /** For each item, the highest number that got a unit. @throws InfrastructureError */
  lastPlaces(saleId: string): Promise<[itemId: string, number: number][]> {
    return this.ofItems(saleId, '|place');
  }

  private async ofItems(saleId: string, suffix: string): Promise<[itemId: string, value: number][]> {
    const fields = await this.redis.hgetall(lineKeysOf(saleId).items).catch(outage('line'));
    return Object.entries(fields)
      .filter(([field]) => field.endsWith(suffix))
      .map(([field, value]) => [field.slice(0, -suffix.length), Number(value)]);
  }
}

function readClaim(pseudonym: string, text: string): Claim {
  const [number, rank, sinceMs, , , , items] = text.split('|');
  return {
    pseudonym,
    number: Number(number),
    rank: Number(rank) || Infinity,
    sinceMs: Number(sinceMs),
    items: unpackItems(items!),
  };
}

function readArrival(text: string, claim: Claim): Arrival {
  const [word, usedAhead, usedUnsettled] = text.split('|') as ['claimed' | 'busy', string, string];
  return word === 'busy' ? null : { claim, usedAhead: Number(usedAhead), usedUnsettled: Number(usedUnsettled) };
}

const pairsOf = <T>(flat: readonly T[]): [T, T][] =>
  Array.from({ length: flat.length / 2 }, (_, at) => [flat[2 * at]!, flat[2 * at + 1]!]);

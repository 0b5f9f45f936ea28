import { z } from 'zod';
import { laneUpdateSchema, waitingLineSchema } from '../stock-update.js';
import { accountSchema } from '../account.js';
import { idSchema, maxTotal } from '../message-fields.js';
import { lane, listOf, nowMs, rid, saleId } from './fields.js';
import { toReserver, toSeckill } from './row.js';

/**
 * Why the gateway would refuse an attempt. The reserve script applies it only after replay and the sale's state, and a rate limit, an
 * uncalled number or a changed price only after the items (docs/build/api.md has the order of refusals).
 */
const gates = [
  'clear',
  'entry-token-forged',
  'entry-token-expired',
  'buyer-blocked',
  'not-eligible',
  'rate-limited-ip',
  'rate-limited-account',
  'rate-limited-sale',
  'not-called',
  'price-changed',
] as const;
export type Gate = (typeof gates)[number];

const pseudonym = z.string().regex(/^[0-9a-f]{32}$/);
/** A pseudonym, and its number in the draw as the gateway has computed it; 0 before the draw. */
const entrant = z.object({ pseudonym, drawn: z.int().min(0) });

/** The buyer's place in the waiting line, from the entry token. */
const placeSchema = z.object({
  pseudonym,
  /** 0: the buyer has none. */
  number: z.int().min(0),
  /** Decides between buyers who have drawn the same number. */
  joinedAtMs: z.int().min(0),
  /** Whether the account has had a reservation in this sale. It is used if Redis has lost which places are used. */
  hasReserved: z.boolean(),
});
export type AttemptPlace = z.infer<typeof placeSchema>;

/** One attempt to reserve. A request contains a batch of attempts. `items` has the format of {@link packItems}. */
const attemptSchema = z.object({
  rid,
  accountId: accountSchema,
  ipHash: z.string().max(64),
  /**
   * `readmitted` is used by the order service, for a buyer whose payment came after the release. For this buyer, the sale's window and a
   * pause do not apply; limits and stock do.
   */
  gate: z.enum([...gates, 'readmitted']),
  items: z.string().min(3).max(2048),
  maxTotal,
  /** Only from gateways, in a sale with a waiting line, if the attempt is clear or is refused only for its price. */
  place: placeSchema.optional(),
});
export type Attempt = z.infer<typeof attemptSchema>;
/** An attempt that a gateway sends. */
export type BuyerAttempt = Attempt & { gate: Gate };

/**
 * How an attempt ends: the words of the reserve script, two for errors, and three for an attempt with a place. `waits`: lower numbers may
 * still take its units. `behind`: the same, and its turn is far. `needs-number`: buyers wait, and this one has no place, or has used it.
 */
export const reserveWords = [
  'reserved',
  'replayed',
  'key-reused',
  'not-open',
  'paused',
  'ended',
  'gated',
  'item-not-found',
  'limit-reached',
  'sold-out',
  'overloaded',
  'unavailable',
  'outcome-unknown',
  'waits',
  'behind',
  'needs-number',
] as const;
const attemptResultSchema = z.object({
  word: z.enum(reserveWords),
  /** reserved, replayed: the number of the admission, and its time by Redis's clock. */
  number: z.int().optional(),
  reservedAtMs: z.int().optional(),
  /** item-not-found, sold-out, and limit-reached with `ofProduct` */
  itemId: z.string().optional(),
  /** sold-out: the units that are left, and whether unpaid ones may return. */
  remaining: z.int().optional(),
  mayReturn: z.boolean().optional(),
  /** limit-reached */
  scope: z.enum(['item', 'sale', 'ip']).optional(),
  limit: z.int().optional(),
  /** limit-reached: `limit` counts unpaid reservations, not units. */
  unpaid: z.boolean().optional(),
  /** limit-reached: `limit` counts all variants of the item's product together. */
  ofProduct: z.boolean().optional(),
  /** waits: when to send the attempt again. */
  waitMs: z.number().optional(),
});
export type AttemptResult = z.infer<typeof attemptResultSchema>;

/**
 * What came to the gateways for one sale: attempts in the last second, and the refusals of the last ten seconds. The
 * key of a refusal is its code, and for a limit also its scope: `RATE_LIMITED account`.
 */
const saleAttemptsSchema = z.object({
  saleId,
  attempts: z.int().min(0),
  refused: z.record(z.string(), z.int().min(0)),
});
export type SaleAttempts = z.infer<typeof saleAttemptsSchema>;

/** Only a gateway that decides this many reservations a second shows what the platform can process. */
export const busyFrom = 100;

/** The requests of a buyer who reserves, from the solved challenge to the reservation. */
export const reserveRequests = {
  /** Marks solved challenges as used until they expire. `fresh` says of each, in the same order, whether this was its first use. */
  'use-challenges': toSeckill({
    challenges: listOf(
      z.object({
        saleId,
        id: z.string().regex(/^[0-9a-f]{16,64}$/),
        expiresMs: z.int().min(1),
        /** Who solved it, if that is to be remembered for the rest of the sale. */
        solver: z.object({ pseudonym, closesAtMs: nowMs }).optional(),
      }),
      256,
    ),
  }).outcome<{ fresh: boolean[] }>(),
  /** Whether this account was the `solver` of any challenge of the sale. */
  'has-solved-challenge': toSeckill({ saleId, pseudonym }).outcome<boolean>(),
  /**
   * Adds persons to the waiting line of a sale. The response has a number for each, in the same order; 0 takes part in the draw. `joined`
   * and `last` are the values that the gateway knows. They are used if Redis has lost the line.
   *
   * `ofPerson` is for an account that is spelled otherwise than its person, and `ofPersons` has the indexes of those whose place is under
   * it. Earlier releases know neither, so during an update they find the places that they have given to accounts.
   */
  'join-line': toSeckill({
    saleId,
    drawAtMs: nowMs,
    opensAtMs: nowMs,
    closesAtMs: nowMs,
    joined: z.int().min(0),
    last: z.int().min(0),
    accounts: listOf(entrant.extend({ ofPerson: entrant.optional() }), 1_000),
  }).outcome<{ numbers: number[]; ofPersons?: number[] }>(),
  /** Which of these pseudonyms are in the waiting line of the sale. Null if it has none. */
  'find-line-places': toSeckill({
    saleId,
    pseudonyms: listOf(pseudonym, 1_000),
  }).outcome<{ pseudonyms: string[] | null }>(),
  /**
   * What a gateway has measured since its last report. The pace of the waiting lines depends on it. The response has the attempts at all
   * gateways in the sales of `watched`.
   */
  'report-line': toSeckill({
    gateway: z.string().max(64),
    /** Reservations that Postgres decided per second, and how long they waited on average. */
    judged: z.number().min(0),
    waitedMs: z.number().min(0),
    /**
     * `waiting`: buyers whose request waits, or who will repeat it in a moment, which are `soon`. `away`: buyers who will repeat it later.
     */
    waiting: z.int().min(0),
    soon: z.int().min(0).default(0),
    away: z.int().min(0).default(0),
    /** The operator's switches. */
    calling: z.boolean(),
    pace: z.int().min(0),
    /**
     * For each line: the called buyers who tried to reserve for the first time since the last report, and their units. `known` is the
     * line as the gateway knows it. It is used if Redis has lost the line. `servedTo` is 0: only earlier releases require it.
     */
    lines: z.array(
      z.object({
        saleId,
        came: z.int().min(0),
        units: z.int().min(0),
        servedTo: z.int().min(0),
        known: waitingLineSchema,
      }),
    ),
    sales: z.array(saleAttemptsSchema).max(1_000).optional(),
    watched: z.array(saleId).max(1_000).optional(),
  }).outcome<SaleAttempts[] | null>(),
  /** The complete stock update of these sales, or with null of all sales. Only the stock update of all sales has the waiting lines. */
  'get-board': toSeckill({
    saleIds: z.array(saleId).nullable(),
    /** Admissions that the response leaves out, because the asker has this many of a load, or needs none. */
    known: z
      .union([z.literal('all'), z.array(z.object({ saleId, lane, load: z.string(), admitted: z.int().min(0) }))])
      .optional(),
  }).checkedResponse({ atMs: nowMs, lanes: z.array(laneUpdateSchema), lines: z.array(waitingLineSchema).optional() }),
  /**
   * The hot path: a batch of attempts of one lane, with the results in the same order. Not executed after
   * `deadlineAtMs` by Redis's clock.
   */
  reserve: toReserver({
    saleId,
    lane,
    deadlineAtMs: nowMs,
    attempts: listOf(attemptSchema, 256),
  }).checkedResponse({ results: z.array(attemptResultSchema) }),
  /** An operator takes free units out of sale, all or none. `rid` makes a repetition harmless. */
  'hold-take-back': toSeckill({
    saleId,
    lane,
    rid,
    itemId: idSchema,
    quantity: z.int().min(1),
    deadlineAtMs: nowMs,
  }).checkedResponse({ result: attemptResultSchema }),
};

import type { Raffle, RaffleEntry, Schemas } from '../types.js';
import type { TimeStampCheck } from './time-stamp/time-stamp-check.js';

/**
 * The steps of a check.
 * - `unchanged`: the seed's hash, the list and the round are those that this browser saw first.
 * - `seed`: the seed fits its hash.
 * - `beacon`: the draw used the round that the sale's terms give, which was published after the entries, and has the beacon's signature.
 * - `list`: the list is the published one, the time stamp is about it, it has the winners, and the platform's counts fit it.
 * - `entry`: the list has the buyer's own entry with its item.
 * - `number`: the buyer's result follows from the tickets.
 */
export const raffleCheckSteps = ['unchanged', 'seed', 'beacon', 'list', 'entry', 'number'] as const;
export type RaffleCheckStep = (typeof raffleCheckSteps)[number];

/**
 * What is wrong: a step, or a part of one.
 * - `stamp`: the time stamp is damaged, or about another list or other terms.
 * - `winners`: a winner is not in the list for this item, or is named twice.
 * - `passed-over`: a unit went to a higher ticket while a lower one waited.
 */
export type RaffleFault = RaffleCheckStep | 'stamp' | 'winners' | 'passed-over';

/**
 * What a proof lacks.
 * - `beacon`: the draw had none, or the checker does not know it.
 * - `witness`: no authority that the checker trusts has stamped the list before the round.
 * - `result`: the published winners do not account for the result, for example because units were not given out.
 */
export type RaffleGap = 'beacon' | 'witness' | 'result';

export type RaffleSteering = Schemas['RaffleProof']['steering'];

export interface RaffleVerdict {
  /**
   * `proven`: the list was fixed before its random value was known, and the winners follow from both. `consistent`: no step has failed,
   * but something is `missing`. `wrong`: a step has failed. No verdict shows that each entry is another person, or that the platform had
   * only one list stamped.
   */
  verdict: 'proven' | 'consistent' | 'wrong';
  /** Empty unless the verdict is `consistent`. */
  missing: RaffleGap[];
  /** The first step that has failed. Null if all have passed, which alone is no proof. */
  failed: RaffleCheckStep | null;
  /** The same as `failed`, in more detail. */
  fault: RaffleFault | null;
  /**
   * `verified`: the beacon has signed the round. `unverified`: its signature was not checked, so compare the round at drand. `none`: the
   * draw had no beacon, so the platform could have known its result.
   */
  beacon: 'verified' | 'unverified' | 'none';
  /** The trusted authority that has stamped the list, and when. */
  witness: { authority: string; at: string } | null;
  /** The platform's own counts. Null if the check has not loaded them. */
  steering: RaffleSteering | null;
  /** What was checked. */
  raffle: Raffle;
}

/** The check of one buyer's result. */
export interface RaffleCheck extends RaffleVerdict {
  entry: RaffleEntry;
  /** The place of the buyer's ticket among the entries for the same item, from 1. Only a raffle of an earlier release has it. */
  place: number | null;
  /** The item's stamped units, and its winners with a lower ticket than the buyer's. Null in a raffle of an earlier release. */
  item: { units: number; lowerWinners: number } | null;
  /**
   * The item that this browser knows for the entry, if the platform states a later change to another one. `result` is then missing: the
   * buyer may have changed it on another device, or the platform has moved it.
   */
  earlierItemId?: string;
}

/** The check of a whole draw. */
export interface RaffleDrawCheck extends RaffleVerdict {
  /** The entries that got no unit although a higher ticket of their item did. The platform must count them in `steering`. */
  passedOver: number | null;
}

/** A chain of drand with the scheme `bls-unchained-g1-rfc9380`, as its `/info` describes it. */
export interface BeaconChain {
  hash: string;
  public_key: string;
  genesis_time: number;
  period: number;
}

/** For `proven`, pass all exports of `@floodgate/client/cryptography`. Never take `roots` or `chains` from the platform that you check. */
export interface RaffleCheckOptions {
  /** The end of the entries in the sale's terms, as buyers were shown it. The round must follow from it. */
  entriesCloseAt?: string | undefined;
  /** Called after each page of the list or of the winners, with the share that is done, up to 1. */
  onProgress?: (share: number) => void;
  signal?: AbortSignal;
  /** Default: web cryptography, which pages without https do not have. */
  sha256?: (data: Uint8Array<ArrayBuffer>) => Uint8Array | Promise<Uint8Array>;
  /** Verifies a BLS signature on G1 (RFC 9380), and may throw if it is malformed. Without it, the beacon is missing. */
  isSigned?: (signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array) => boolean;
  /** Without it, or without web cryptography, the witness is missing. */
  checkTimeStamp?: (token: Uint8Array, data: Uint8Array, roots?: readonly string[]) => Promise<TimeStampCheck>;
  /** The root certificates of the authorities to trust, in PEM. Default: `publicWitnessRoots`. */
  roots?: readonly string[] | undefined;
  /** The beacons to trust besides drand's quicknet. */
  chains?: readonly BeaconChain[] | undefined;
}

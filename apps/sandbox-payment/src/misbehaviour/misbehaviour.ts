import { z } from 'zod';

/** Probability from 0 (never) to 1 (always). */
const share = z.number().min(0).max(1).default(0);
const milliseconds = z.int().min(0).max(600_000);

/**
 * The faults that this provider can simulate. All are off by default. The provider's records stay correct in any case. A number from 0 to 1
 * is the probability of a fault for each payment, notice or request. With the same `seed`, the nth decision about a fault always has the
 * same result.
 */
export const misbehaviourSchema = z.strictObject({
  seed: z.int().min(0).max(0xffff_ffff).default(1),
  /** The whole provider is down: it closes connections at once (`refuses`) or never answers (`hangs`), and sends no callbacks. */
  down: z.enum(['no', 'refuses', 'hangs']).default('no'),
  /** A request of the shop takes effect, but its connection breaks before the response. */
  loseReply: share,
  /** A payment cannot be opened: every request to open it gets a 422 with the reason. */
  refuse: share,
  /** A close request gets a 500 and closes nothing. */
  failClose: share,
  /** For each payment, this number of refund requests get a 500 and refund nothing. Later requests succeed. */
  failRefunds: z.int().min(0).max(1_000).default(0),
  /** A payment is declined although the buyer pays. */
  decline: share,
  /** A closed payment is captured anyway, `captureAfterCloseMs` later. */
  captureAfterClose: share,
  captureAfterCloseMs: milliseconds.default(500),
  /** A payment is captured and reported before the response to the request that opens it. */
  earlyCallback: share,
  /** No webhook is sent. */
  dropCallback: share,
  /** The webhook is up to `delayCallbackMs` late. */
  delayCallback: share,
  delayCallbackMs: milliseconds.default(2_000),
  /** The webhook is sent `repeatTimes` times. */
  repeatCallback: share,
  repeatTimes: z.int().min(2).max(100).default(20),
  /** All deliveries of a repeated webhook are sent at the same time, not one after the other. */
  concurrentCallback: share,
  /** The webhook is sent only after a later notice of the same payment was delivered, or after `reorderCallbackMs`. */
  reorderCallback: share,
  reorderCallbackMs: milliseconds.default(5_000),
  /** A false webhook is sent before the true one: with a wrong amount, an unknown type, an old signature, or a forged signature. */
  wrongAmount: share,
  unknownType: share,
  staleTimestamp: share,
  forgedSignature: share,
});
export type MisbehaviourSettings = z.infer<typeof misbehaviourSchema>;
type Name = keyof MisbehaviourSettings;
/** The names of the switches that are probabilities. */
export type Chance = { [K in Name]: MisbehaviourSettings[K] extends number ? K : never }[Name] &
  Exclude<Name, 'seed' | 'failRefunds' | 'repeatTimes' | `${string}Ms`>;

/** Holds the current switches, and decides by random numbers which faults happen. */
export class Misbehaviour {
  private dice = new Map<string, () => number>();
  private readonly listeners: (() => void)[] = [];

  constructor(private current: MisbehaviourSettings) {}

  get settings(): MisbehaviourSettings {
    return this.current;
  }

  /** Sets the switches and restarts the random numbers. */
  change(settings: MisbehaviourSettings): void {
    this.current = settings;
    this.dice = new Map();
    for (const listener of this.listeners) listener();
  }

  onChange(listener: () => void): void {
    this.listeners.push(listener);
  }

  /** Decides whether the fault happens this time. */
  happens(chance: Chance): boolean {
    const limit = this.current[chance];
    // Each switch has its own random numbers, so one switch does not change the results of another.
    return limit > 0 && this.draw(chance) < limit;
  }

  /** As {@link happens}, but always with the same result for the same payment. */
  happensTo(paymentId: string, chance: Chance): boolean {
    return seededDice(this.current.seed, `${chance} ${paymentId}`)() < this.current[chance];
  }

  /** A random integer from 0 to `below` - 1. */
  pick(what: string, below: number): number {
    return Math.floor(this.draw(`pick ${what}`) * below);
  }

  private draw(name: string): number {
    return this.dice.getOrInsertComputed(name, () => seededDice(this.current.seed, name))();
  }
}

/** Pseudo-random numbers from 0 to 1, the same for the same seed and name (mulberry32: short, and good enough here). */
function seededDice(seed: number, name: string): () => number {
  let state = Buffer.from(name).reduce((hash, byte) => Math.imul(hash ^ byte, 0x0100_0193), seed ^ 0x811c_9dc5);
  return () => {
    state = (state + 0x6d2b_79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

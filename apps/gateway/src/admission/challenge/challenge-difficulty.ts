import { Injectable } from '@nestjs/common';
import type { SwitchValues } from '@floodgate/contracts';
import QuickLRU from 'quick-lru';
import { Switches } from '../../switches/switches.js';

/**
 * PBKDF2 rounds per try: enough that a browser spends more time on hashing than on function calls, and few enough that
 * this gateway makes puzzles quickly.
 */
export const roundsPerTry = 200;

const windowMs = 10_000;
const accountMemoryMs = 180_000;
/** The number of accounts whose requests are counted. quick-lru keeps up to twice as many. */
const accountsMax = 10_000;

export interface Pressure {
  /**
   * Accepted solutions per second. Requested puzzles are not counted: bots could request them for free and make puzzles
   * harder for all buyers.
   */
  solvedPerSecond: number;
  /** Puzzles that this account requested within three minutes. */
  requestedByAccount: number;
}

/**
 * Returns the most tries that a puzzle can need; the average is half of that. The number rises with the pressure,
 * within the limits that the switches set.
 */
export function triesUnder({ solvedPerSecond, requestedByAccount }: Pressure, values: SwitchValues): number {
  const solvedFactor = Math.max(1, solvedPerSecond / values['challenge.solutions-per-second-calm']);
  const requestedFactor =
    2 ** Math.min(16, Math.max(0, requestedByAccount - values['challenge.puzzles-per-account-calm']));
  return Math.round(
    Math.min(values['challenge.tries-hardest'], values['challenge.tries-easiest'] * solvedFactor * requestedFactor),
  );
}

/** Measures the pressure on this gateway only, which is the load that it must handle. */
@Injectable()
export class ChallengeDifficulty {
  private readonly requested = new QuickLRU<string, { count: number; sinceMs: number }>({ maxSize: accountsMax });
  private window = { startedMs: -Infinity, solved: 0 };
  private previousSolved = 0;

  constructor(private readonly switches: Switches) {}

  /** Counts a requested puzzle. @returns the most tries that it may need */
  request(accountId: string, nowMs: number): number {
    const known = this.requested.get(accountId);
    const recent = known && nowMs - known.sinceMs < accountMemoryMs ? known : { count: 0, sinceMs: nowMs };
    const count = recent.count + 1;
    this.requested.set(accountId, { count, sinceMs: recent.sinceMs });
    return triesUnder(
      { solvedPerSecond: this.solvedPerSecond(nowMs), requestedByAccount: count },
      this.switches.values,
    );
  }

  /** The most tries of a puzzle that is this many times harder than a buyer's first one. It counts nothing. */
  scaled(factor: number, nowMs: number): number {
    const { values } = this.switches;
    const usual = triesUnder({ solvedPerSecond: this.solvedPerSecond(nowMs), requestedByAccount: 0 }, values);
    return Math.round(Math.min(values['challenge.tries-hardest'], usual * factor));
  }

  /** Counts an accepted solution. */
  solved(nowMs: number): void {
    this.turn(nowMs);
    this.window.solved++;
  }

  /**
   * Averages over the previous and the current window, so that the difficulty does not drop to the minimum when a
   * window begins.
   */
  private solvedPerSecond(nowMs: number): number {
    this.turn(nowMs);
    const elapsedMs = nowMs - this.window.startedMs;
    const ofPrevious = this.previousSolved * (1 - elapsedMs / windowMs);
    return (this.window.solved + ofPrevious) / (windowMs / 1_000);
  }

  private turn(nowMs: number): void {
    const elapsedMs = nowMs - this.window.startedMs;
    if (elapsedMs < windowMs && elapsedMs >= 0) return;
    this.previousSolved = elapsedMs < 2 * windowMs ? this.window.solved : 0;
    this.window = { startedMs: nowMs, solved: 0 };
  }
}

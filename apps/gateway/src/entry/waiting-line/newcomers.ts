import { Injectable } from '@nestjs/common';
import { WaitingLines } from '../../sale-cache/waiting-lines.js';

/** How many newcomers a gateway wants in a second. While a long line calls its buyers, newcomers would only take time from them. */
const wantedPerSecond = { withLongLine: 300, otherwise: 3_000 };
/** Until buyers ask, the gateway assumes that one comes late for each hundred who wait in the line. */
const expected = 0.01;
/** Pages decide every three seconds whether they ask, so a shorter wait is none. */
const waitMinMs = 3_000;
/** Programs that ignore the wait look like a growing crowd. With this limit, they cannot keep the pages out of the line. */
const waitMaxMs = 30_000;
const stepMs = 1_000;
/** Pages may use a response that is this many steps old. */
const stepsRead = 3;
/** A larger share follows the number of pages faster, but makes it oscillate. */
const learnt = 0.4;

/**
 * Buyers who come after the opening. If each of them asked for a number at once, the responses would take the time of the
 * called buyers. So their pages read in a cached answer how long they should wait on average, and ask at a random time.
 * The gateway counts who asks, and concludes how many others wait.
 */
@Injectable()
export class Newcomers {
  /** Monotonic milliseconds. */
  now: () => number = () => performance.now();
  private requested = 0;
  private steppedMs = -Infinity;
  /** How many pages wait, as far as this gateway can tell. */
  private pages = 0;
  /** The last waits that pages were told. */
  private reported: number[] = [];

  constructor(private readonly waitingLines: WaitingLines) {}

  /** Counts an account that asks for an entry token for the first time. */
  came(): void {
    this.requested++;
  }

  /** Whether newcomers may be refused, because buyers with a number need the gateway. */
  get areLimited(): boolean {
    return this.waitingLines.waitingLong > 0;
  }

  /** How long the pages of newcomers should wait on average; 0: not at all. */
  waitMsOf(saleId: string): number {
    if (!this.waitingLines.isOpen(saleId)) return 0;
    const passedMs = this.now() - this.steppedMs;
    if (passedMs >= stepMs) this.step(passedMs);
    return this.reported.at(-1)!;
  }

  private step(passedMs: number): void {
    const wantedPerMs = (this.areLimited ? wantedPerSecond.withLongLine : wantedPerSecond.otherwise) / 1_000;
    if (passedMs > stepMs * 10) {
      // The opening, or no page has read the wait for long.
      this.reported = [];
      this.pages = this.waitingLines.waitingLong * expected;
    } else {
      const seenMs = Math.max(waitMinMs, this.reported.reduce((sum, ms) => sum + ms, 0) / this.reported.length);
      this.pages += ((this.requested / passedMs) * seenMs - this.pages) * learnt;
    }
    const waitMs = Math.round(this.pages / wantedPerMs);
    this.reported = [...this.reported.slice(1 - stepsRead), waitMs < waitMinMs ? 0 : Math.min(waitMs, waitMaxMs)];
    this.steppedMs = this.now();
    this.requested = 0;
  }
}

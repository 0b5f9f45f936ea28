import { Injectable } from '@nestjs/common';
import { QueueSnapshots } from './queue-snapshots.js';

/** Even if each poll comes on a new connection, so many take less than a fifth of a gateway's time. */
const wantedPerSecond = 1_000;
/** With the time of the response, a page that polls so often shows a change within two seconds. */
const pauseMinMs = 1_200;
/**
 * Polls have no login, so a program that ignores the pause looks like a growing crowd. With this limit, it cannot silence the pages. It is
 * enough for 37,000 pages; a larger crowd exceeds the wanted rate.
 */
const pauseMaxMs = 30_000;
/** Pages add up to half of the pause at random. */
const averageSpread = 1.25;
const stepMs = 250;

/**
 * Decides how long pages wait between two polls of a sale (`lookAgainMs`), so that all polls together stay below a fixed
 * rate. Each poll counts as one open page until its pause is over. So the pause is long from
 * the moment at which a crowd arrives, and not only when that crowd polls again. A cache hides the polls, but they
 * cost its CPU time too. So the buyers in the waiting lines count instead, if they are more.
 */
@Injectable()
export class PollPace {
  /** Monotonic milliseconds. */
  now: () => number = () => performance.now();
  /** The number of pages, by the step in which they will poll again. */
  private readonly pagesByStep = new Map<number, number>();
  private polls = 0;
  private steppedMs = 0;
  private currentPauseMs = pauseMinMs;

  constructor(private readonly snapshots: QueueSnapshots) {}

  /** Counts a poll. */
  polled(): void {
    this.polls++;
  }

  /** The pause until a page's next poll. */
  get pauseMs(): number {
    if (this.now() - this.steppedMs >= stepMs) this.step(this.now());
    return this.currentPauseMs;
  }

  private step(nowMs: number): void {
    const due = Math.round((this.steppedMs + this.currentPauseMs * averageSpread) / stepMs);
    this.pagesByStep.set(due, (this.pagesByStep.get(due) ?? 0) + this.polls);
    this.polls = 0;
    this.steppedMs = nowMs;
    let pages = 0;
    for (const [step, count] of this.pagesByStep) {
      if (step * stepMs < nowMs) this.pagesByStep.delete(step);
      else pages += count;
    }
    const wantedMs = (Math.max(pages, this.snapshots.openPages) * 1_000) / wantedPerSecond;
    // Only the double, half and so on, because each new pause changes the ETag of the responses.
    const doublings = Math.max(0, Math.ceil(Math.log2(wantedMs / pauseMinMs)));
    this.currentPauseMs = Math.min(pauseMaxMs, pauseMinMs * 2 ** doublings);
  }
}

import { performance as nodePerformance } from 'node:perf_hooks';
import { Injectable } from '@nestjs/common';

/**
 * The polls that a gateway wants in a second. Even if each comes on a new connection, the calm rate takes less than a
 * fifth of its time. Polls that a cache answers do not count.
 */
const wantedPerSecond = { calm: 1_000, busy: 300 };
/** The gateway is busy if its event loop works for more than this share of the time. */
const busyFrom = 0.7;
/** With the time of the response, a page that polls so often shows a change within two seconds. */
const pauseMinMs = 1_200;
/**
 * Polls have no login, so a program that ignores the pause looks like a growing crowd. With this limit, it cannot silence the pages. It is
 * enough for 37,000 pages; a larger crowd needs a cache.
 */
const pauseMaxMs = 30_000;
/** Pages add up to half of the pause at random. */
const averageSpread = 1.25;
const stepMs = 250;

/**
 * Decides how long pages wait between two polls of a sale (`lookAgainMs`), so that all polls together stay below a fixed
 * rate. Each poll counts as one open page until its pause is over. So the pause is long from
 * the moment at which a crowd arrives, and not only when that crowd polls again.
 */
@Injectable()
export class PollPace {
  /** Monotonic milliseconds. */
  now: () => number = () => performance.now();
  /** The share of the time since the last call in which the event loop worked. */
  readLoad: () => number = eventLoopLoad();
  /** The number of pages, by the step in which they will poll again. */
  private readonly pagesByStep = new Map<number, number>();
  private polls = 0;
  private steppedMs = 0;
  private load = 0;
  private currentPauseMs = pauseMinMs;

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
    this.load += (this.readLoad() - this.load) / 4;
    const wantedMs = (pages * 1_000) / (this.load > busyFrom ? wantedPerSecond.busy : wantedPerSecond.calm);
    // Only the double, half and so on, because each new pause changes the ETag of the responses.
    const doublings = Math.max(0, Math.ceil(Math.log2(wantedMs / pauseMinMs)));
    this.currentPauseMs = Math.min(pauseMaxMs, pauseMinMs * 2 ** doublings);
  }
}

function eventLoopLoad(): () => number {
  let last = nodePerformance.eventLoopUtilization();
  return () => {
    const before = last;
    last = nodePerformance.eventLoopUtilization();
    return nodePerformance.eventLoopUtilization(last, before).utilization || 0;
  };
}

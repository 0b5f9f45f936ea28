import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';
import { rememberedCharactersMax } from '../http/readable-request.js';

/** The rate that is assumed before the first reservation was decided. */
const perSecondFirst = 500;
/** Shortest and longest wait that a refused buyer is told, without the jitter. */
const retryMs = { min: 1_000, max: 10_000 };
const periodMs = 250;
/** Reservations are decided in batches, so a single period says little about their rate. */
const ratePeriods = 4;

/** Number of remembered clients that were refused. quick-lru keeps up to twice as many. */
const clientsMax = 10_000;

/** Measures how fast this gateway's reservations are decided, so that a refusal can say when a retry can succeed. */
@Injectable()
export class Backlog {
  /** Requests and attempts that wait in this process. */
  waitingHere: () => number = () => 0;
  /** Monotonic milliseconds. */
  now: () => number = () => performance.now();
  /** The number of refused buyers, by the second in which they will retry. */
  private readonly away = new Map<number, number>();
  /** When each refused client may retry. */
  private readonly due = new QuickLRU<string, number>({ maxSize: clientsMax });
  private period = { startedMs: -Infinity, judged: 0 };
  private perSecond = 0;

  /** Counts a decided reservation, or a stored queue entry. */
  decided(): void {
    this.turn();
    this.period.judged++;
  }

  /**
   * Counts a refused buyer. One who retries too early, as machines do, is told the rest of the same wait, and not
   * counted again.
   * @param client the `Authorization` header
   * @returns the time after which the buyers before this one are served, with jitter
   */
  refused(client = ''): number {
    const leftMs = client === '' ? 0 : (this.due.get(client) ?? 0) - this.now();
    if (leftMs > 0) return Math.ceil(leftMs);
    this.turn();
    const neededMs = (this.waiting() / (this.perSecond || perSecondFirst)) * 1_000;
    const leastMs = Math.min(retryMs.max, Math.max(retryMs.min, neededMs));
    const waitMs = Math.round(leastMs * (1 + Math.random() / 2));
    const second = Math.floor((this.now() + waitMs) / 1_000);
    this.away.set(second, (this.away.get(second) ?? 0) + 1);
    if (client !== '' && client.length <= rememberedCharactersMax) this.due.set(client, this.now() + waitMs);
    return waitMs;
  }

  /** Whether some refused buyers have not retried yet. */
  get isOverloaded(): boolean {
    return this.countAway() > 0;
  }

  private waiting(): number {
    return this.waitingHere() + this.countAway();
  }

  private countAway(): number {
    const now = Math.floor(this.now() / 1_000);
    let count = 0;
    for (const [second, buyers] of this.away) {
      if (second < now) this.away.delete(second);
      else count += buyers;
    }
    return count;
  }

  /** Begins a new period if the present one is over. */
  private turn(): void {
    const nowMs = this.now();
    const seconds = (nowMs - this.period.startedMs) / 1_000;
    if (seconds < periodMs / 1_000) return;
    const { judged } = this.period;
    const isKnown = this.perSecond > 0 && seconds < (retryMs.max * 1.5) / 1_000;
    this.perSecond = isKnown ? this.perSecond + (judged / seconds - this.perSecond) / ratePeriods : judged / seconds;
    this.period = { startedMs: nowMs, judged: 0 };
  }
}

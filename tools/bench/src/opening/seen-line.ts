import { passedBuyers, type CounterLook } from '@floodgate/scenario/verdict/overtaking.js';
import { isQueueEntry, isReservation, type Observer } from './browser.js';

interface Seen {
  /** Null while the visitor has none. */
  readonly numberOf: () => number | null;
  readonly itemId: string;
  askedAtMs: number;
  hasUnit: boolean;
  /** For an entry: the last time at which it was certainly waiting, and when the visitor learned that it had won. */
  waitedAtMs?: number;
  wonAtMs?: number;
  rank?: number | null;
  /** Requests to the API. */
  calls: number;
}

/** What the visitors of a sale see of its waiting line. */
export class SeenLine {
  private readonly looks: CounterLook[] = [];
  private readonly visitors: Seen[] = [];

  /** How many visitors have no unit although a higher number has one. The `late` ones had not asked in time after their call. */
  get passed(): { overtaken: number; late: number } {
    const buyers = this.visitors.map((seen) => ({ ...seen, number: seen.rank ?? seen.numberOf() ?? Infinity }));
    const winners = buyers.filter(({ wonAtMs }) => wonAtMs !== undefined);
    if (winners.length > 0) {
      // An entry is never late, and it may have won without its visitor knowing yet.
      const passed = buyers.filter(({ itemId, number, waitedAtMs = 0 }) =>
        winners.some((winner) => winner.itemId === itemId && winner.number > number && winner.wonAtMs! < waitedAtMs),
      );
      return { overtaken: passed.length, late: 0 };
    }
    const { overtaken, late } = passedBuyers(buyers, this.looks);
    return { overtaken: overtaken.length, late: late.length };
  }

  /** The median of the requests to the API, among the visitors without a unit. */
  get callsOfLoser(): number {
    const calls = this.visitors.filter(({ hasUnit }) => !hasUnit).map((seen) => seen.calls);
    return calls.sort((a, b) => a - b)[calls.length >> 1] ?? 0;
  }

  /** Observes one visitor. @param next hears of all requests too */
  observer(numberOf: Seen['numberOf'], itemId: string, next: Observer): Observer {
    const seen: Seen = { numberOf, itemId, askedAtMs: Infinity, hasUnit: false, calls: 0 };
    this.visitors.push(seen);
    return {
      sent: (request) => {
        if (isReservation(request)) seen.askedAtMs = Math.min(seen.askedAtMs, performance.now());
        if (request.path.startsWith('/v1/')) seen.calls++;
        next.sent(request);
      },
      received: (request, status, text, ms, heldMs) => {
        if (status === 202 && isReservation(request)) seen.hasUnit = true;
        if (status === 200 && isQueueEntry(request)) noteEntry(seen, text, ms);
        if (status === 200 && request.path.endsWith('/line')) this.noteCounter(text);
        next.received(request, status, text, ms, heldMs);
      },
    };
  }

  private noteCounter(text: string): void {
    const counter = Number(/"counter":(\d+)/.exec(text)?.[1]);
    if (counter > (this.looks.at(-1)?.counter ?? 0)) this.looks.push({ atMs: performance.now(), counter });
  }
}

function noteEntry(seen: Seen, text: string, responseMs: number): void {
  const { state, rank } = JSON.parse(text) as { state: string; rank: number | null };
  seen.rank = rank;
  if (state === 'WAITING') seen.waitedAtMs = performance.now() - responseMs;
  if (state !== 'ORDERED') return;
  seen.hasUnit = true;
  seen.wonAtMs ??= performance.now();
}

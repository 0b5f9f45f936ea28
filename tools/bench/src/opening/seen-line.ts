import { passedBuyers, type CounterLook } from '@floodgate/scenario/verdict/overtaking.js';
import { isReservation, type Observer } from './browser.js';

interface Seen {
  /** Null while the visitor has none. */
  readonly numberOf: () => number | null;
  readonly itemId: string;
  askedAtMs: number;
  hasUnit: boolean;
  /** Requests to the API. */
  calls: number;
}

/** What the visitors of a sale see of its waiting line. */
export class SeenLine {
  private readonly looks: CounterLook[] = [];
  private readonly visitors: Seen[] = [];

  /** How many visitors have no unit although a higher number has one. The `late` ones had not asked in time after their call. */
  get passed(): { overtaken: number; late: number } {
    const buyers = this.visitors.map((seen) => ({ ...seen, number: seen.numberOf() ?? Infinity }));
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
    const seen = { numberOf, itemId, askedAtMs: Infinity, hasUnit: false, calls: 0 };
    this.visitors.push(seen);
    return {
      sent: (request) => {
        if (isReservation(request)) seen.askedAtMs = Math.min(seen.askedAtMs, performance.now());
        if (request.path.startsWith('/v1/')) seen.calls++;
        next.sent(request);
      },
      received: (request, status, text, ms, heldMs) => {
        if (status === 202 && isReservation(request)) seen.hasUnit = true;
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

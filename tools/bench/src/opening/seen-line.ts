import { LatencyRecorder, type Latency } from '@floodgate/platform/load';
import {
  answerWithinMs,
  calledAtMs,
  passedBuyers,
  type Contender,
  type CounterLook,
} from '@floodgate/scenario/verdict/overtaking.js';
import type { Observer, SentRequest } from './browser.js';
import type { ResponseTimes } from './response-times.js';

export interface LineResult {
  /** Visitors without a unit although a higher number got one. The `late` ones had not asked in time after their call. */
  readonly overtaken: number;
  readonly late: number;
  /** The attempts that waited for lower numbers, and for how long. */
  readonly waited: number;
  readonly waitMs: Latency;
}

interface Attempt {
  readonly request: SentRequest;
  readonly sentAtMs: number;
  response?: { readonly status: number; readonly text: string; readonly ms: number };
}

interface Seen {
  /** Null while the visitor has none. */
  readonly numberOf: () => number | null;
  readonly attempts: Attempt[];
}

type Buyer = Contender & Pick<Seen, 'attempts'>;

/** What the visitors of a sale with one item see of its waiting line. Times are those of `performance.now()`. */
export class SeenLine {
  private readonly looks: CounterLook[] = [];
  private readonly visitors: Seen[] = [];

  constructor(
    private readonly times: ResponseTimes,
    private readonly units: number,
  ) {}

  /** Observes one visitor. Attempts to reserve reach the response times only at the {@link end}, all other requests at once. */
  observer(numberOf: Seen['numberOf']): Observer {
    const attempts: Attempt[] = [];
    this.visitors.push({ numberOf, attempts });
    return {
      sent: (request) => {
        if (isAttempt(request)) attempts.push({ request, sentAtMs: performance.now() });
        else this.times.sent(request);
      },
      received: (request, status, text, ms) => {
        if (isAttempt(request)) attempts.findLast((one) => one.request === request)!.response = { status, text, ms };
        else this.times.received(request, status, text, ms);
        if (status === 200 && request.path.endsWith('/line')) this.noteCounter(text);
      },
    };
  }

  /** Adds the attempts to the response times, without the time for which they had to wait for lower numbers. */
  end(): LineResult {
    const buyers = this.visitors.map(buyerOf);
    const waitsUntilMs = this.waitsUntil(buyers);
    const waits = new LatencyRecorder();
    let waited = 0;
    for (const { number, attempts } of buyers)
      for (const { request, sentAtMs, response } of attempts) {
        const ms = response?.ms ?? performance.now() - sentAtMs;
        const waitMs = Math.min(ms, Math.max(0, waitsUntilMs.get(number)! - sentAtMs));
        this.times.sent(request, ms - waitMs);
        if (response) this.times.received(request, response.status, response.text, ms - waitMs);
        if (waitMs === 0) continue;
        waits.add(waitMs);
        waited++;
      }
    const { overtaken, late } = passedBuyers(buyers, this.looks);
    return { overtaken: overtaken.length, late: late.length, waited, waitMs: waits.latency };
  }

  /**
   * Until when each number may have to wait: until all up to it have asked, or have let their time pass. A number for which the units
   * suffice never waits.
   */
  private waitsUntil(buyers: readonly Buyer[]): Map<number, number> {
    const waitsUntilMs = new Map<number, number>();
    let untilMs = -Infinity;
    for (const [ahead, { number, askedAtMs }] of buyers.toSorted((a, b) => a.number - b.number).entries()) {
      const overAtMs = calledAtMs(this.looks, number) + answerWithinMs;
      if (overAtMs < Infinity) untilMs = Math.max(untilMs, Math.min(askedAtMs, overAtMs));
      waitsUntilMs.set(number, ahead < this.units ? -Infinity : untilMs);
    }
    return waitsUntilMs;
  }

  private noteCounter(text: string): void {
    const counter = Number(/"counter":(\d+)/.exec(text)?.[1]);
    if (counter > (this.looks.at(-1)?.counter ?? 0)) this.looks.push({ atMs: performance.now(), counter });
  }
}

const isAttempt = ({ method, path }: SentRequest): boolean => method === 'POST' && path.endsWith('/reservations');

const buyerOf = ({ numberOf, attempts }: Seen): Buyer => ({
  number: numberOf() ?? Infinity,
  itemId: '',
  askedAtMs: attempts[0]?.sentAtMs ?? Infinity,
  hasUnit: attempts.some(({ response }) => response?.status === 202),
  attempts,
});

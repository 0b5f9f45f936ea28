import { LatencyRecorder, type Latency } from '@floodgate/platform/load';
import { isQueueEntry, isReservation, type Observer, type SentRequest } from './browser.js';

const slowMs = 1_000;
/** The longest that a gateway may hold a reservation open. A longer wait counts as response time. */
const heldMaxMs = 5_500;

/**
 * Counts the responses of a crowd. Failures, refusals for overload and missing responses count as slow. A reservation's
 * wait for lower numbers is counted apart.
 */
export class ResponseTimes implements Observer {
  requests = 0;
  /** Reservations that have waited for lower numbers. */
  held = 0;
  /** By status; 0: the connection broke. */
  readonly failures = new Map<number, number>();
  private slowResponses = 0;
  private readonly times = new LatencyRecorder();
  private readonly waits = new LatencyRecorder();
  /** The requests without a response, and from when they are slow. */
  private readonly open = new Map<SentRequest, number>();

  sent(request: SentRequest): void {
    this.requests++;
    this.open.set(request, performance.now() + slowMs + (isReservation(request) ? heldMaxMs : 0));
  }

  received(request: SentRequest, status: number, text: string, allMs: number, heldMs = 0): void {
    this.open.delete(request);
    if (heldMs > 0) {
      this.held++;
      this.waits.add(heldMs);
    }
    const ms = allMs - Math.min(heldMs, heldMaxMs);
    this.times.add(ms);
    const hasNoEntry = status === 404 && request.method === 'GET' && isQueueEntry(request);
    const isFailure = !hasNoEntry && !isExpected(status, text);
    if (isFailure) this.failures.set(status, (this.failures.get(status) ?? 0) + 1);
    if (isFailure || ms >= slowMs) this.slowResponses++;
  }

  /** With the requests that have waited too long already. */
  get slow(): number {
    const nowMs = performance.now();
    return this.slowResponses + [...this.open.values()].filter((slowFromMs) => slowFromMs <= nowMs).length;
  }

  get latency(): Latency {
    return this.times.latency;
  }

  get heldMs(): Latency {
    return this.waits.latency;
  }
}

/** A success, a sale that is not open yet or sold out, or a number whose turn has not come. */
const isExpected = (status: number, text: string): boolean =>
  (status >= 200 && status < 300) ||
  status === 304 ||
  status === 425 ||
  (status === 409 && text.includes('"SOLD_OUT"')) ||
  (status === 429 && text.includes('"counter"'));

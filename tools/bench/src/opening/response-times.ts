import { LatencyRecorder, type Latency } from '@floodgate/platform/load';
import type { Observer, SentRequest } from './browser.js';

const slowMs = 1_000;

/** Counts the responses of a crowd. Failures, refusals for overload and missing responses count as slow. */
export class ResponseTimes implements Observer {
  requests = 0;
  /** By status; 0: the connection broke. */
  readonly failures = new Map<number, number>();
  private slowResponses = 0;
  private readonly times = new LatencyRecorder();
  /** The requests without a response, and when they were sent. */
  private readonly open = new Map<SentRequest, number>();

  sent(request: SentRequest, agoMs = 0): void {
    this.requests++;
    this.open.set(request, performance.now() - agoMs);
  }

  received(request: SentRequest, status: number, text: string, ms: number): void {
    this.open.delete(request);
    this.times.add(ms);
    const isFailure = !isExpected(status, text);
    if (isFailure) this.failures.set(status, (this.failures.get(status) ?? 0) + 1);
    if (isFailure || ms >= slowMs) this.slowResponses++;
  }

  /** With the requests that have waited too long already. */
  get slow(): number {
    const sentBeforeMs = performance.now() - slowMs;
    return this.slowResponses + [...this.open.values()].filter((sentAtMs) => sentAtMs <= sentBeforeMs).length;
  }

  get latency(): Latency {
    return this.times.latency;
  }
}

/** A success, a sale that is not open yet or sold out, or a number that is not called yet. */
const isExpected = (status: number, text: string): boolean =>
  (status >= 200 && status < 300) ||
  status === 304 ||
  status === 425 ||
  (status === 409 && text.includes('"SOLD_OUT"')) ||
  (status === 429 && text.includes('"counter"'));

import { setTimeout as pause } from 'node:timers/promises';

import { LatencyRecorder, type Latency } from './latency-recorder.js';
import { LoadConnection } from './load-connection.js';

/** A sale and its buyers, who are numbered from 0. */
export interface CrowdSale {
  readonly origin: URL;
  readonly id: string;
  readonly tokenOf: (buyer: number) => string;
  /** The item of which the buyer wants one unit. */
  readonly itemOf: (buyer: number) => string;
  /** Sent in X-Forwarded-For, as by a proxy. */
  readonly addressOf?: (buyer: number) => string;
}

/** Longer than the gateway's own timeouts, so only a dead connection reaches it. */
const responseTimeoutMs = 10_000;

/** Buyers who join the queue of a sale as fast as the platform responds, and then disconnect. */
export class Crowd {
  /** The buyers whose entries were acknowledged. */
  readonly entered: number[] = [];
  /** Responses by status, including those to retries. 0 means no response. */
  readonly responses = new Map<number, number>();
  /** Failed requests by problem code. A rate limit is not a failure. */
  readonly errors = new Map<string, number>();
  private readonly times = new LatencyRecorder();

  constructor(
    private readonly sale: CrowdSale,
    private readonly connections: number,
  ) {}

  get responseMs(): Latency {
    return this.times.latency;
  }

  /**
   * Enters the buyers from `first` up to, but not including, `end`. Temporary failures are retried until `signal` aborts.
   * @throws if an entry is refused for good
   */
  async enter(first: number, end: number, signal: AbortSignal): Promise<void> {
    const refused = new AbortController();
    const stop = AbortSignal.any([signal, refused.signal]);
    let next = first;
    const work = async (): Promise<void> => {
      const connection = new LoadConnection(this.sale.origin);
      try {
        while (next < end && !stop.aborted) await this.enterOne(connection, next++, stop);
      } catch (error) {
        refused.abort(error);
      } finally {
        connection.close();
      }
    };
    await Promise.all(Array.from({ length: this.connections }, work));
    refused.signal.throwIfAborted();
  }

  private async enterOne(connection: LoadConnection, buyer: number, stop: AbortSignal): Promise<void> {
    while (!stop.aborted) {
      const { status, response } = await this.send(connection, entryRequest(this.sale, buyer));
      if (status === 200) return void this.entered.push(buyer);
      const text = response.toString();
      const isFailure = status === 0 || status === 408 || status >= 500;
      if (isFailure) countIn(this.errors, codeOf(status, text));
      else if (status !== 429)
        throw new Error(`a buyer could not join the queue: ${status} ${text.split('\r\n\r\n')[1]?.slice(0, 500)}`);
      await pause(retryAfterMs(text), undefined, { signal: stop }).catch(() => undefined);
    }
  }

  private send(connection: LoadConnection, request: string): Promise<{ status: number; response: Buffer }> {
    return new Promise((resolve) => {
      const sentAtMs = performance.now();
      const timeout = setTimeout(() => connection.close(), responseTimeoutMs);
      connection.send(request, (status, response) => {
        clearTimeout(timeout);
        this.times.add(performance.now() - sentAtMs);
        countIn(this.responses, status);
        resolve({ status, response });
      });
    });
  }
}

/** The HTTP request with which a buyer enters for one unit. */
export function entryRequest(sale: CrowdSale, buyer: number, kind: 'queue' | 'raffle' = 'queue'): string {
  const { origin, id, tokenOf, itemOf, addressOf } = sale;
  const itemId = itemOf(buyer);
  const route = kind === 'queue' ? 'queue-entry' : 'raffle/entry';
  const body = JSON.stringify(kind === 'queue' ? { items: [{ itemId, quantity: 1 }] } : { itemId });
  return [
    `PUT ${origin.pathname.replace(/\/$/, '')}/v1/sales/${id}/${route} HTTP/1.1`,
    `host: ${origin.host}`,
    `authorization: Bearer ${tokenOf(buyer)}`,
    ...(addressOf ? [`x-forwarded-for: ${addressOf(buyer)}`] : []),
    'content-type: application/json',
    `content-length: ${body.length}`,
    '',
    body,
  ].join('\r\n');
}

function countIn<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

const codeOf = (status: number, text: string): string =>
  status === 0 ? 'no answer' : (/"code":"(\w+)"/.exec(text)?.[1] ?? `HTTP ${status}`);

/** One second if the response has no `Retry-After`. */
const retryAfterMs = (text: string): number => Number(/\r\nretry-after: *(\d+)/i.exec(text)?.[1] ?? 1) * 1_000;

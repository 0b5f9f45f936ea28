import { LatencyRecorder, type Latency } from './latency-recorder.js';
import { LoadConnection } from './load-connection.js';
import {
  isFailure,
  retrying,
  VirtualBuyer,
  type BuyerProfile,
  type BuyerRequest,
  type BuyerResponse,
} from './virtual-buyer.js';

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
    const transport = retrying((request) => this.send(connection, request), stop);
    const { status, body } = await new VirtualBuyer(transport, profileOf(this.sale, buyer)).enter();
    if (status === 200) this.entered.push(buyer);
    else if (!stop.aborted)
      throw new Error(`a buyer could not join the queue: ${status} ${JSON.stringify(body).slice(0, 500)}`);
  }

  private send(connection: LoadConnection, request: BuyerRequest): Promise<BuyerResponse> {
    return new Promise((resolve) => {
      const sentAtMs = performance.now();
      const timeout = setTimeout(() => connection.close(), responseTimeoutMs);
      connection.send(bytesOf(this.sale.origin, request), (status, bytes) => {
        clearTimeout(timeout);
        this.times.add(performance.now() - sentAtMs);
        countIn(this.responses, status);
        const response = status === 200 ? { status, body: {} } : refusalOf(status, bytes.toString());
        if (isFailure(status)) countIn(this.errors, codeOf(response));
        resolve(response);
      });
    });
  }
}

/** The HTTP request with which a buyer enters for one unit. */
export function entryRequest(sale: CrowdSale, nth: number, kind: 'queue' | 'raffle' = 'queue'): string {
  const buyer = new VirtualBuyer((request) => bytesOf(sale.origin, request), profileOf(sale, nth));
  return kind === 'queue' ? buyer.enter() : buyer.enterRaffle();
}

const profileOf = ({ id, tokenOf, itemOf, addressOf }: CrowdSale, buyer: number): BuyerProfile => ({
  saleId: id,
  token: tokenOf(buyer),
  from: addressOf?.(buyer),
  items: [{ itemId: itemOf(buyer), quantity: 1 }],
});

function bytesOf(origin: URL, { method, path, token, from, body }: BuyerRequest): string {
  const json = JSON.stringify(body);
  return [
    `${method} ${origin.pathname.replace(/\/$/, '')}${path} HTTP/1.1`,
    `host: ${origin.host}`,
    `authorization: Bearer ${token}`,
    ...(from ? [`x-forwarded-for: ${from}`] : []),
    'content-type: application/json',
    `content-length: ${json.length}`,
    '',
    json,
  ].join('\r\n');
}

function refusalOf(status: number, text: string): BuyerResponse {
  const [head = '', content = ''] = text.split('\r\n\r\n');
  const seconds = /\r\nretry-after: *(\d+)/i.exec(head)?.[1];
  const retryAfterMs = seconds === undefined ? undefined : Number(seconds) * 1_000;
  try {
    return { status, retryAfterMs, body: { ...JSON.parse(content) } };
  } catch {
    return { status, retryAfterMs, body: { detail: content } }; // A proxy's error page.
  }
}

function countIn<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

const codeOf = ({ status, body: { code } }: BuyerResponse): string =>
  status === 0 ? 'no answer' : typeof code === 'string' ? code : `HTTP ${status}`;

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

type Step = (buyer: VirtualBuyer, nth: number, stop: AbortSignal) => Promise<void>;

/** Longer than the gateway's own timeouts, so only a dead connection reaches it. */
const responseTimeoutMs = 10_000;

/** Buyers who join a sale's queue, or reserve directly, as fast as the platform responds, and then disconnect. */
export class Crowd {
  /** The buyers whose entries were acknowledged, or whose attempts were decided. */
  readonly entered: number[] = [];
  /** The attempts that got a unit. */
  reserved = 0;
  /** Responses by status, including those to retries. 0 means no response. */
  readonly responses = new Map<number, number>();
  /** Failed requests by problem code. A rate limit is not a failure. */
  readonly errors = new Map<string, number>();
  private readonly entryTokens = new Map<number, string>();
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
  enter(first: number, end: number, signal: AbortSignal): Promise<void> {
    return this.each(first, end, signal, async (buyer, nth, stop) => {
      const response = await buyer.enter();
      if (response.status === 200) this.entered.push(nth);
      else if (!stop.aborted) throw refusedError('join the queue', response);
    });
  }

  /** Gets entry tokens in advance, as the pages of a first-come sale do. Otherwise like {@link enter}. */
  takeEntryTokens(first: number, end: number, signal: AbortSignal): Promise<void> {
    return this.each(first, end, signal, async (buyer, nth, stop) => {
      const response = await buyer.takeEntryToken();
      if (response.status === 200) this.entryTokens.set(nth, String(response.body['token']));
      else if (!stop.aborted) throw refusedError('get an entry token', response);
    });
  }

  /** Makes one attempt per buyer. Those without a valid entry token get one first. Otherwise like {@link enter}. */
  reserve(first: number, end: number, signal: AbortSignal): Promise<void> {
    return this.each(first, end, signal, async (buyer, nth, stop) => {
      const token = this.entryTokens.get(nth);
      let response = token === undefined ? null : await buyer.reserve(token);
      if (!response || response.body['code'] === 'ENTRY_TOKEN_INVALID') {
        response = await buyer.takeEntryToken();
        if (response.status === 200) response = await buyer.reserve(String(response.body['token']));
      }
      if (response.status === 202) this.reserved++;
      if (response.status === 202 || response.body['code'] === 'SOLD_OUT') this.entered.push(nth);
      else if (!stop.aborted) throw refusedError('reserve', response);
    });
  }

  private async each(first: number, end: number, signal: AbortSignal, step: Step): Promise<void> {
    const refused = new AbortController();
    const stop = AbortSignal.any([signal, refused.signal]);
    let next = first;
    const work = async (): Promise<void> => {
      const connection = new LoadConnection(this.sale.origin);
      const transport = retrying((request) => this.send(connection, request), stop);
      try {
        while (next < end && !stop.aborted) {
          const nth = next++;
          await step(new VirtualBuyer(transport, profileOf(this.sale, nth)), nth, stop);
        }
      } catch (error) {
        refused.abort(error);
      } finally {
        connection.close();
      }
    };
    await Promise.all(Array.from({ length: this.connections }, work));
    refused.signal.throwIfAborted();
  }

  private send(connection: LoadConnection, request: BuyerRequest): Promise<BuyerResponse> {
    return new Promise((resolve) => {
      const sentAtMs = performance.now();
      const timeout = setTimeout(() => connection.close(), responseTimeoutMs);
      connection.send(bytesOf(this.sale.origin, request), (status, bytes) => {
        clearTimeout(timeout);
        this.times.add(performance.now() - sentAtMs);
        countIn(this.responses, status);
        const isUnread = status === 202 || (status === 200 && request.method === 'PUT');
        const response = isUnread ? { status, body: {} } : parsed(status, bytes.toString());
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

function bytesOf(origin: URL, { method, path, token, from, key, body }: BuyerRequest): string {
  const json = JSON.stringify(body);
  return [
    `${method} ${origin.pathname.replace(/\/$/, '')}${path} HTTP/1.1`,
    `host: ${origin.host}`,
    `authorization: Bearer ${token}`,
    ...(from ? [`x-forwarded-for: ${from}`] : []),
    ...(key ? [`idempotency-key: ${key}`] : []),
    'content-type: application/json',
    `content-length: ${json.length}`,
    '',
    json,
  ].join('\r\n');
}

function parsed(status: number, text: string): BuyerResponse {
  const [head = '', content = ''] = text.split('\r\n\r\n');
  const seconds = /\r\nretry-after: *(\d+)/i.exec(head)?.[1];
  const retryAfterMs = seconds === undefined ? undefined : Number(seconds) * 1_000;
  try {
    return { status, retryAfterMs, body: { ...JSON.parse(content) } };
  } catch {
    return { status, retryAfterMs, body: { detail: content } }; // A proxy's error page.
  }
}

const refusedError = (step: string, { status, body }: BuyerResponse): Error =>
  new Error(`a buyer could not ${step}: ${status} ${JSON.stringify(body).slice(0, 500)}`);

function countIn<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

const codeOf = ({ status, body: { code } }: BuyerResponse): string =>
  status === 0 ? 'no answer' : typeof code === 'string' ? code : `HTTP ${status}`;

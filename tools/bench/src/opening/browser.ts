import { get, type IncomingMessage } from 'node:http';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';

import { heldMsOf, LoadConnection } from '@floodgate/platform/load';
import { addressOf } from '../subjects/subject.js';
import { browserHeaders, type Destination } from './browser-headers.js';

/** A request that has reached the network. */
export interface SentRequest {
  readonly method: string;
  readonly path: string;
  /** Those that a script or the cache has set. */
  readonly headers: Readonly<Record<string, string>>;
}

export const isReservation = ({ method, path }: SentRequest): boolean =>
  method === 'POST' && path.endsWith('/reservations');

/** Hears of all requests of a crowd. */
export interface Observer {
  sent(request: SentRequest): void;
  /**
   * @param status 0: the connection broke
   * @param heldMs the part of `ms` for which a reservation has waited for lower numbers
   */
  received(request: SentRequest, status: number, text: string, ms: number, heldMs?: number): void;
}

interface Received {
  readonly status: number;
  readonly head: string;
  /** Empty for files, which are not read. */
  readonly text: string;
}

interface Cached {
  readonly text: string;
  readonly etag: string | undefined;
  readonly freshUntilMs: number;
  /** Until then, the browser uses the response, and revalidates it in the background. */
  readonly usableUntilMs: number;
}

/** One address has only 28,000 ports, and Linux needs long to find a free one when half of them are used. */
const localAddresses = 16;
const noHeaders = {};

/** The network and the HTTP cache of one visitor's browser. It has one connection, and another one for each event stream. */
export class Browser {
  private connection: LoadConnection;
  /** The first one is under way. */
  private readonly queue: (() => void)[] = [];
  private readonly cache = new Map<string, Cached>();
  private readonly forwardedFor: string;
  private isClosed = false;

  /** @param visitor a number from 0 */
  constructor(
    private readonly origin: URL,
    private readonly visitor: number,
    private readonly observer: Observer,
  ) {
    this.forwardedFor = addressOf(visitor);
    this.connection = this.connect();
  }

  /** Loads a page, or one of its files. */
  async load(path: string, destination: Destination): Promise<void> {
    await this.throughCache({ method: 'GET', path, headers: noHeaders }, destination);
  }

  /** As much of a page's `fetch` as the client uses. Only event streams can be aborted. */
  readonly fetch = async (path: string, init: RequestInit): Promise<Response> => {
    const request = { method: init.method ?? 'GET', path, headers: init.headers as Record<string, string> };
    if (request.headers['accept'] === 'text/event-stream') return this.openStream(request, init.signal ?? undefined);
    const { status, head, text } = await (request.method === 'GET'
      ? this.throughCache(request, 'empty')
      : this.send(request, 'empty', bodyLines(this.origin, init.body as string | undefined)));
    if (status === 0) throw new TypeError('the connection broke');
    const headers = { get: (name: string) => new RegExp(`\\r\\n${name}: *([^\\r]*)`, 'i').exec(head)?.[1] ?? null };
    return { status, ok: status < 300, headers, text: () => text } as unknown as Response;
  };

  /** Requests that are under way, and later ones, never end. */
  close(): void {
    this.isClosed = true;
    this.connection.close();
  }

  private connect(): LoadConnection {
    return new LoadConnection(this.origin, `127.0.1.${1 + (this.visitor % localAddresses)}`);
  }

  private throughCache(request: SentRequest, destination: Destination): Promise<Received> | Received {
    const cached = this.cache.get(request.path);
    const nowMs = Date.now();
    if (!cached || nowMs >= cached.usableUntilMs) return this.revalidate(request, destination, cached);
    if (nowMs >= cached.freshUntilMs) void this.revalidate(request, destination, cached);
    return { status: 200, head: '', text: cached.text };
  }

  private async revalidate(request: SentRequest, destination: Destination, cached?: Cached): Promise<Received> {
    const headers = cached?.etag ? { ...request.headers, 'If-None-Match': cached.etag } : request.headers;
    const response = await this.send({ ...request, headers }, destination, '\r\n');
    const { status, head } = response;
    if (status !== 200 && status !== 304) return response;
    const text = status === 304 ? cached!.text : response.text;
    const stored = cachedOf(head, text);
    if (stored) this.cache.set(request.path, stored);
    return { status: 200, head, text };
  }

  /** @param rest further headers, the empty line and the body */
  private send(request: SentRequest, destination: Destination, rest: string): Promise<Received> {
    let lines = `${request.method} ${request.path} HTTP/1.1\r\n${browserHeaders(this.origin.host, destination)}`;
    for (const name in request.headers) lines += `${name}: ${request.headers[name]}\r\n`;
    lines += `x-forwarded-for: ${this.forwardedFor}\r\n${rest}`;
    return new Promise((resolve) => {
      const write = (): void => {
        if (this.isClosed) return;
        const sentAtMs = performance.now();
        this.observer.sent(request);
        this.connection.send(lines, (status, bytes) => {
          if (this.isClosed) return;
          const response = receivedOf(status, bytes, destination === 'empty');
          const heldMs = isReservation(request) ? heldMsOf(response.head) : 0;
          this.observer.received(request, status, response.text, performance.now() - sentAtMs, heldMs);
          if (/\r\nconnection: close/i.test(response.head)) this.connection = this.connect();
          this.queue.shift();
          this.queue[0]?.();
          resolve(response);
        });
      };
      if (this.queue.push(write) === 1) write();
    });
  }

  /** Its response time is that of its headers. */
  private async openStream(request: SentRequest, signal: AbortSignal | undefined): Promise<Response> {
    if (this.isClosed) return new Promise(() => {});
    const sentAtMs = performance.now();
    const headers = { ...request.headers, 'x-forwarded-for': this.forwardedFor };
    this.observer.sent(request);
    const response = await new Promise<IncomingMessage | null>((resolve) => {
      get(new URL(request.path, this.origin), { headers, agent: false, signal }, resolve).on('error', () =>
        resolve(null),
      );
    });
    const ms = performance.now() - sentAtMs;
    // A page that no longer needs the stream has not met a failure.
    const status = response?.statusCode ?? (signal?.aborted ? 200 : 0);
    if (!this.isClosed) this.observer.received(request, status, '', ms);
    if (!response) throw new TypeError('the connection broke');
    const chunks = response[Symbol.asyncIterator]();
    const cancel = async (): Promise<void> => void response.destroy();
    return {
      status,
      headers: { get: (name: string) => response.headers[name] ?? null },
      body: { cancel, getReader: () => ({ cancel, read: () => chunks.next() }) },
    } as unknown as Response;
  }
}

const bodyLines = ({ origin }: URL, body = ''): string =>
  `Origin: ${origin}\r\nContent-Length: ${body.length}\r\n\r\n${body}`;

/** Null if the browser may not store the response. */
function cachedOf(head: string, text: string): Cached | null {
  const rules = /\r\ncache-control: *([^\r]*)/i.exec(head)?.[1];
  if (rules === undefined || rules.includes('no-store')) return null;
  // A browser counts the age from the header `Date`, which has whole seconds.
  const dateMs = Math.floor(Date.now() / 1_000) * 1_000;
  const freshUntilMs = dateMs + Number(/max-age=(\d+)/.exec(rules)?.[1] ?? 0) * 1_000;
  const usableUntilMs = freshUntilMs + Number(/stale-while-revalidate=(\d+)/.exec(rules)?.[1] ?? 0) * 1_000;
  // A part of a string would keep the whole head in memory. Files never need their tag.
  const etag = rules.includes('immutable') ? undefined : /\r\netag: *([^\r]*)/i.exec(head)?.[1];
  return { text, etag, freshUntilMs, usableUntilMs };
}

/** The last response that was compressed. Most visitors get the same one. */
let inflated = { body: Buffer.alloc(0) as Buffer, text: '' };

function receivedOf(status: number, bytes: Buffer, isRead: boolean): Received {
  if (status === 0) return { status, head: '', text: '' };
  const end = bytes.indexOf('\r\n\r\n');
  const head = bytes.toString('latin1', 0, end);
  if (!isRead || status === 304) return { status, head, text: '' };
  const coding = /\r\ncontent-encoding: *(\w+)/i.exec(head)?.[1];
  if (coding === undefined) return { status, head, text: bytes.toString('utf8', end + 4) };
  const body = bytes.subarray(end + 4);
  if (!body.equals(inflated.body))
    inflated = { body, text: (coding === 'br' ? brotliDecompressSync(body) : gunzipSync(body)).toString('utf8') };
  return { status, head, text: inflated.text };
}

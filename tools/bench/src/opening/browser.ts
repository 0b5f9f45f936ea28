import { constants, type ClientHttp2Stream, type IncomingHttpHeaders } from 'node:http2';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';

import { http2Headers, type Destination } from './browser-headers.js';
import type { Connection } from './connection.js';

/** A request that has reached the network. */
export interface SentRequest {
  readonly method: string;
  readonly path: string;
  /** Those that a script or the cache has set. */
  readonly headers: Readonly<Record<string, string>>;
}

export const isReservation = ({ method, path }: SentRequest): boolean =>
  method === 'POST' && path.endsWith('/reservations');

export const isQueueEntry = ({ path }: SentRequest): boolean => path.endsWith('/queue-entry');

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
  readonly headers: IncomingHttpHeaders;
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

const noHeaders = {};

/** The network and the HTTP cache of one visitor's browser. */
export class Browser {
  private readonly cache = new Map<string, Cached>();
  private readonly elsewhere: Set<string>;
  private isClosed = false;

  /** @param loadedElsewhere the paths whose first request another program makes */
  constructor(
    private readonly connection: Connection,
    private readonly observer: Observer,
    loadedElsewhere: readonly string[] = [],
  ) {
    this.elsewhere = new Set(loadedElsewhere);
  }

  /** Loads a page, or one of its files. */
  async load(path: string, destination: Destination): Promise<void> {
    // A file with a hash in its name stays in the cache. A returning buyer requests the others again.
    const isLoaded = path.startsWith('/assets/') ? this.elsewhere.has(path) : this.elsewhere.delete(path);
    if (!isLoaded) await this.throughCache({ method: 'GET', path, headers: noHeaders }, destination);
  }

  /** As much of a page's `fetch` as the client uses. Only event streams can be aborted. */
  readonly fetch = async (path: string, init: RequestInit): Promise<Response> => {
    const request = { method: init.method ?? 'GET', path, headers: init.headers as Record<string, string> };
    if (request.headers['accept'] === 'text/event-stream') return this.openStream(request, init.signal ?? undefined);
    // In a real browser the client revalidates every cached read. It sets no cache mode here, because it runs in Node.
    const { status, headers, text } = await (request.method === 'GET'
      ? this.throughCache(request, 'empty', true)
      : this.send(request, 'empty', (init.body ?? '') as string));
    return responseOf(status, headers, { text: () => text });
  };

  /** Requests that are under way, and later ones, never end. */
  close(): void {
    this.isClosed = true;
    this.connection.close();
  }

  private throughCache(request: SentRequest, destination: Destination, mustAsk = false): Promise<Received> | Received {
    const cached = this.cache.get(request.path);
    const nowMs = Date.now();
    if (!cached || mustAsk || nowMs >= cached.usableUntilMs) return this.revalidate(request, destination, cached);
    if (nowMs >= cached.freshUntilMs) void this.revalidate(request, destination, cached);
    return { status: 200, headers: noHeaders, text: cached.text };
  }

  private async revalidate(request: SentRequest, destination: Destination, cached?: Cached): Promise<Received> {
    const sent = cached?.etag ? { ...request.headers, 'if-none-match': cached.etag } : request.headers;
    const response = await this.send({ ...request, headers: sent }, destination);
    const { status, headers } = response;
    if (status !== 200 && status !== 304) return response;
    const text = status === 304 ? cached!.text : response.text;
    const stored = cachedOf(headers, text);
    if (stored) this.cache.set(request.path, stored);
    return { status: 200, headers, text };
  }

  private send(request: SentRequest, destination: Destination, body?: string): Promise<Received> {
    return new Promise((resolve) => {
      if (this.isClosed) return;
      const sentAtMs = performance.now();
      const stream = this.open(request, destination, body);
      const chunks: Buffer[] = [];
      let headers: IncomingHttpHeaders = noHeaders;
      stream.on('response', (received) => (headers = received));
      stream.on('data', (chunk: Buffer) => destination === 'empty' && chunks.push(chunk));
      stream.on('close', () => {
        if (this.isClosed) return;
        const status = stream.rstCode === constants.NGHTTP2_NO_ERROR ? Number(headers[':status'] ?? 0) : 0;
        const text = status === 0 || chunks.length === 0 ? '' : textOf(Buffer.concat(chunks), headers);
        const heldMs = Number(/held;dur=(\d+)/.exec(String(headers['server-timing']))?.[1] ?? 0);
        this.observer.received(request, status, text, performance.now() - sentAtMs, heldMs);
        resolve({ status, headers, text });
      });
    });
  }

  /** Its response time is that of its headers. */
  private async openStream(request: SentRequest, signal: AbortSignal | undefined): Promise<Response> {
    if (this.isClosed) return new Promise(() => {});
    const sentAtMs = performance.now();
    const stream = this.open(request, 'empty');
    const cancel = async (): Promise<void> => stream.close(constants.NGHTTP2_CANCEL);
    signal?.addEventListener('abort', () => void cancel());
    const headers = await new Promise<IncomingHttpHeaders>((resolve) => {
      stream.on('response', resolve).on('close', () => resolve(noHeaders));
    });
    const status = Number(headers[':status'] ?? 0);
    // A page that no longer needs the stream has not met a failure.
    if (!this.isClosed)
      this.observer.received(request, signal?.aborted ? 200 : status, '', performance.now() - sentAtMs);
    const chunks = stream[Symbol.asyncIterator]();
    return responseOf(status, headers, { body: { cancel, getReader: () => ({ cancel, read: () => chunks.next() }) } });
  }

  private open(request: SentRequest, destination: Destination, body?: string): ClientHttp2Stream {
    this.observer.sent(request);
    const stream = this.connection.session.request(
      {
        ':method': request.method,
        ':path': request.path,
        ...http2Headers[destination],
        ...request.headers,
        ...(body === undefined ? noHeaders : { 'content-length': Buffer.byteLength(body) }),
      },
      { endStream: !body },
    );
    if (body) stream.end(body);
    return stream.on('error', () => undefined); // `close` follows.
  }
}

/** @throws like `fetch`, if there was no response */
export function responseOf(status: number, headers: IncomingHttpHeaders, content: object): Response {
  if (status === 0) throw new TypeError('the connection broke');
  return {
    status,
    ok: status < 300,
    headers: { get: (name: string) => headers[name] ?? null },
    ...content,
  } as Response;
}

/** Null if the browser may not store the response. */
function cachedOf({ 'cache-control': rules, etag }: IncomingHttpHeaders, text: string): Cached | null {
  if (rules === undefined || rules.includes('no-store')) return null;
  // A browser counts the age from the header `Date`, which has whole seconds.
  const dateMs = Math.floor(Date.now() / 1_000) * 1_000;
  const freshUntilMs = dateMs + Number(/max-age=(\d+)/.exec(rules)?.[1] ?? 0) * 1_000;
  const usableUntilMs = freshUntilMs + Number(/stale-while-revalidate=(\d+)/.exec(rules)?.[1] ?? 0) * 1_000;
  return { text, etag, freshUntilMs, usableUntilMs };
}

/** The last response that was compressed. Most visitors get the same one. */
let inflated = { body: Buffer.alloc(0) as Buffer, text: '' };

function textOf(body: Buffer, { 'content-encoding': coding }: IncomingHttpHeaders): string {
  if (coding === undefined) return body.toString('utf8');
  if (!body.equals(inflated.body))
    inflated = { body, text: (coding === 'br' ? brotliDecompressSync(body) : gunzipSync(body)).toString('utf8') };
  return inflated.text;
}

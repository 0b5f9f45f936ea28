import { brotliDecompressSync } from 'node:zlib';

import {
  backOffDelay,
  retrying,
  type BuyerRequest,
  type BuyerResponse,
  type Transport,
} from '@floodgate/platform/load';
import { Http2Connection, type Route } from './http2-connection.js';

/** A request that has reached the network. */
export interface SentRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** Hears of everything that browsers do on the network. */
export interface Observer {
  connected?(): void;
  sent(request: SentRequest): void;
  /** @param ms includes the handshake, if the request needed one */
  received?(request: SentRequest, response: BuyerResponse, ms: number, bytes: number): void;
}

interface Received extends BuyerResponse {
  readonly etag: string | undefined;
  readonly bytes: number;
  /** Whether an idle connection was closed just as the request left. Browsers silently send it again. */
  readonly hasRaced: boolean;
}

/** The client's own time limit for a request. */
const timeoutMs = 10_000;
/** The client's pause after a failed read. */
const backOffMs = (retries: number): number => backOffDelay(retries + 1, 400, 30_000);
const noBody = {};

/** One visitor's connection and HTTP cache. */
export class Browser {
  apiRequests = 0;
  /** Retries temporary failures. After `close`, it never resolves. */
  readonly send: Transport = retrying((request) => this.sendOnce(request), undefined, backOffMs);
  private readonly cache = new Map<string, Received>();
  private connection: Http2Connection | undefined;
  private isClosed = false;

  constructor(
    private readonly route: Route,
    private readonly observer: Observer,
  ) {}

  get isConnected(): boolean {
    return this.connection?.isUsable ?? false;
  }

  /** Loads a page or one of its files, and discards the content. @throws if it does not exist */
  async load(path: string): Promise<void> {
    if (path.startsWith('/assets/') && this.cache.has(path)) return; // They are immutable.
    const { status } = await this.send({ method: 'GET', path });
    if (status !== 200) throw new Error(`GET ${path} failed with ${status}`);
  }

  /** Opens an event stream, whose response time is that of its headers. @returns a function that closes it */
  listen(path: string, token: string, onText: (text: string) => void): () => void {
    const sent = this.announce({ method: 'GET', path, token }, 'text/event-stream');
    const sentAtMs = performance.now();
    let isReported = false;
    const report = (status: number): void => {
      if (!isReported) this.observer.received?.(sent, { status, body: noBody }, performance.now() - sentAtMs, 0);
      isReported = true;
    };
    const cancel = this.connect().request(sent.headers, '', {
      onHead: report,
      onData: (chunk) => onText(chunk.toString()),
      onEnd: () => report(0),
    });
    return () => {
      report(200); // Leaving the page is not a failure.
      cancel();
    };
  }

  close(): void {
    this.isClosed = true;
    this.connection?.close();
  }

  private async sendOnce(request: BuyerRequest): Promise<BuyerResponse> {
    const body = request.body ? JSON.stringify(request.body) : '';
    const sent = this.announce(request, isApi(request) ? 'application/json' : '*/*', body);
    const sentAtMs = performance.now();
    let response = await this.exchange(sent, body);
    if (response.hasRaced) response = await this.exchange(sent, body);
    this.observer.received?.(sent, response, performance.now() - sentAtMs, response.bytes);
    if (response.status === 200 && !request.token) this.cache.set(request.path, response);
    return response.status === 304 ? this.cache.get(request.path)! : response;
  }

  private announce({ method, path, token, key }: BuyerRequest, accept: string, body: string = ''): SentRequest {
    const headers: Record<string, string> = {
      ':method': method,
      ':scheme': 'https',
      ':authority': this.route.servername,
      ':path': path,
      accept,
    };
    const etag = this.cache.get(path)?.etag;
    if (etag) headers['if-none-match'] = etag;
    if (token) headers['authorization'] = `Bearer ${token}`;
    if (key) headers['idempotency-key'] = key;
    if (body) Object.assign(headers, { 'content-type': 'application/json', 'content-length': String(body.length) });
    const sent = { method, path, headers };
    if (isApi(sent)) this.apiRequests++;
    this.observer.sent(sent);
    return sent;
  }

  private exchange(sent: SentRequest, body: string): Promise<Received> {
    return new Promise((resolve) => {
      if (this.isClosed) return;
      const connection = this.connect();
      const isReused = connection.hasResponded;
      const chunks: Buffer[] = [];
      let head: Pick<Received, 'status' | 'etag'> = { status: 0, etag: undefined };
      let bytes = 0;
      const onEnd = (isComplete: boolean): void => {
        clearTimeout(timeout);
        cancel();
        const hasRaced = isReused && !connection.isUsable && head.status === 0;
        const status = isComplete ? head.status : 0;
        resolve({ status, etag: head.etag, bytes, hasRaced, body: isComplete ? parse(chunks, sent) : noBody });
      };
      const timeout = setTimeout(onEnd, timeoutMs, false);
      const cancel = connection.request(sent.headers, body, {
        onHead: (status, etag) => (head = { status, etag }),
        onData: (chunk) => {
          bytes += chunk.length;
          if (isApi(sent) || head.status >= 400) chunks.push(Buffer.from(chunk));
        },
        onEnd,
      });
    });
  }

  private connect(): Http2Connection {
    if (this.connection?.isUsable) return this.connection;
    this.observer.connected?.();
    return (this.connection = new Http2Connection(this.route, this.connection?.ticket));
  }
}

const isApi = ({ path }: { readonly path: string }): boolean => path.startsWith('/v1/');

/** The last public response, by path. Most visitors get the same bytes as the one before. */
const lastParsed = new Map<string, { bytes: Buffer; body: BuyerResponse['body'] }>();

function parse(chunks: readonly Buffer[], { path, headers }: SentRequest): BuyerResponse['body'] {
  if (chunks.length === 0) return noBody;
  const bytes = Buffer.concat(chunks);
  const last = lastParsed.get(path);
  if (last?.bytes.equals(bytes)) return last.body;
  try {
    const isPlain = bytes.toString('latin1', 0, 2) === '{"';
    const body = JSON.parse((isPlain ? bytes : brotliDecompressSync(bytes)).toString());
    if (!headers['authorization']) lastParsed.set(path, { bytes, body });
    return body;
  } catch {
    return noBody; // An error page.
  }
}

import { once } from 'node:events';
import { createServer, request as send, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import { shopOrigin, type Shop } from './shop.js';

/** One request that fails. After `response lost`, the platform has acted. */
export interface Loss {
  readonly of: 'script' | 'read' | 'write';
  readonly how: 'request lost' | 'response lost' | '503';
  /** So many such requests pass first. */
  skips: number;
}

/** A phone's network, as a proxy. Playwright's routes would switch the browser's cache off, and cannot cut an event stream. */
export class Network {
  /** When a request last failed. */
  failedAtMs = 0;
  scriptLostAtMs = 0;
  private readonly losses: Loss[] = [];
  private readonly tokens = { seen: new Set<string>(), expired: new Set<string>() };
  private readonly unanswered = new Set<ServerResponse>();
  private readonly server = createServer((request, response) => this.handle(request, response));

  /** @param address the phone's IP address, so that walks do not share a rate limit */
  constructor(
    private readonly shop: Shop,
    private readonly address: string,
    private readonly note: (line: string) => void,
  ) {}

  /** Whether a page waits for the platform. */
  get isBusy(): boolean {
    return this.unanswered.size > 0;
  }

  get hasExpiredTokens(): boolean {
    return this.tokens.expired.size > 0;
  }

  /** @returns the proxy's address */
  async start(): Promise<string> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.server.close().closeAllConnections();
  }

  cutConnections(): void {
    this.server.closeAllConnections();
  }

  lose(loss: Loss): void {
    this.losses.push({ ...loss });
  }

  /** From now on, the gateway refuses each token that the phone has sent so far. */
  expireTokens(): void {
    this.tokens.expired = new Set(this.tokens.seen);
  }

  private handle(request: IncomingMessage, response: ServerResponse): void {
    const url = new URL(request.url ?? '', shopOrigin);
    const how = this.lossOf(request, url);
    if (how === 'request lost') return breakOff(response);
    if (how === '503') return void response.writeHead(503, { 'access-control-allow-origin': '*' }).end();
    if (url.origin === shopOrigin) return how ? breakOff(response) : this.shop.serve(url, response);
    if (url.hostname !== '127.0.0.1') return void response.writeHead(502).end();

    const headers = { ...request.headers, 'x-forwarded-for': this.address };
    const token = headers.authorization;
    if (token) this.tokens.seen.add(token);
    if (token && this.tokens.expired.has(token)) headers.authorization = 'Bearer expired';
    this.unanswered.add(response);
    const passed = send(url, { method: request.method, headers }, (answer) => {
      const { statusCode = 502 } = answer;
      this.unanswered.delete(response);
      if (statusCode >= 500) this.failedAtMs = Date.now();
      if (statusCode >= 400 || kindOf(request, url) === 'write')
        this.note(`  ${request.method} ${url.pathname}: ${statusCode}`);
      if (how) return breakOff(response);
      pipeline(answer, response.writeHead(statusCode, answer.headers), () => {});
    });
    passed.on('error', () => response.destroy());
    response.on('close', () => {
      // The page has given up on a slow platform.
      if (this.unanswered.delete(response)) {
        this.failedAtMs = Date.now();
        this.note(`  ${request.method} ${url.pathname}: ended without a response`);
      }
      if (!response.writableFinished) passed.destroy();
    });
    request.pipe(passed);
  }

  private lossOf(request: IncomingMessage, url: URL): Loss['how'] | null {
    const loss = this.losses.find(({ of }) => of === kindOf(request, url));
    if (!loss || loss.skips-- > 0) return null;
    this.losses.splice(this.losses.indexOf(loss), 1);
    this.failedAtMs = Date.now();
    if (loss.of === 'script') this.scriptLostAtMs = Date.now();
    this.note(`  ${request.method} ${url.pathname}: ${loss.how}`);
    return loss.how;
  }
}

function kindOf({ method }: IncomingMessage, { pathname }: URL): Loss['of'] | null {
  if (pathname.endsWith('.js')) return 'script';
  if (method === 'OPTIONS' || !/^\/(v1\/|token)/.test(pathname)) return null;
  return method === 'GET' || method === 'HEAD' ? 'read' : 'write';
}

/** Ends with an invalid response. If the connection only closed, Chromium would repeat the request by itself. */
const breakOff = ({ socket }: ServerResponse): void =>
  void socket?.end('HTTP/1.1 200 OK\r\ncontent-length: 1\r\ncontent-length: 2\r\n\r\n');

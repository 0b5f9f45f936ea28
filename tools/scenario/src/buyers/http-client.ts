import type { Method } from '@floodgate/contracts/api';
import { Pool, type Dispatcher } from 'undici';
import { Semaphore } from '@floodgate/platform/load';

/** The response to a request. `lost`: there was none; `reached`: whether the server may have carried it out. */
export type HttpResult = Responded | Lost;
export interface Responded {
  kind: 'answered';
  /** Epoch milliseconds when the request was sent, after waiting for a free connection. */
  sentAtMs: number;
  status: number;
  /** The parsed JSON, or {} if there was none. */
  body: Record<string, unknown>;
  replayed: boolean;
}
interface Lost {
  kind: 'lost';
  sentAtMs: number;
  reached: 'no' | 'maybe';
  why: string;
}

export interface Call {
  method: Method;
  path: string;
  token?: string;
  key?: string;
  /** The client's address, as the proxy before the gateway reports it. */
  from?: string;
  body?: unknown;
  /** Epoch time after which the request is dropped if no connection was free. */
  notAfterMs?: number;
}

/** Called with every response. */
export type Listener = (call: Call, response: HttpResult) => void;

/** Longer than the platform's own time-outs, so that the server can answer OUTCOME_UNKNOWN first. */
const timeoutMs = 8_000;

/** JSON over a few kept-alive connections to one origin. Network errors are returned as `lost`, not thrown. */
export class HttpClient {
  private readonly pool: Pool;
  /** Requests sent so far. */
  sent = 0;
  private readonly slots: Semaphore;

  constructor(
    origin: string,
    connections: number,
    private readonly onResponse?: Listener,
  ) {
    this.slots = new Semaphore(connections);
    this.pool = new Pool(origin, {
      connections,
      pipelining: 1,
      headersTimeout: timeoutMs,
      bodyTimeout: timeoutMs,
      connect: { timeout: 3_000 },
      keepAliveTimeout: 4_000,
    });
  }

  async call(call: Call): Promise<HttpResult> {
    await this.slots.acquire();
    const sentAtMs = Date.now();
    try {
      if (call.notAfterMs !== undefined && sentAtMs > call.notAfterMs)
        return { kind: 'lost', sentAtMs, reached: 'no', why: 'too late to be sent' };
      const response = await this.send(call, sentAtMs);
      this.onResponse?.(call, response);
      return response;
    } finally {
      this.slots.release();
    }
  }

  /** An open response, for server-sent events; the caller reads or destroys its body. Throws if the server is unreachable. */
  open(path: string, headers: Record<string, string>): Promise<Dispatcher.ResponseData> {
    this.sent++;
    // The server sends a heartbeat every 15 s; a stream silent for twice that is dead.
    return this.pool.request({ method: 'GET', path, headers, bodyTimeout: 31_000 });
  }

  /** Aborts running requests. */
  async close(): Promise<void> {
    await this.pool.destroy();
  }

  private async send({ method, path, token, key, from, body }: Call, sentAtMs: number): Promise<HttpResult> {
    const headers: Record<string, string> = {};
    if (token !== undefined) headers.authorization = `Bearer ${token}`;
    if (key !== undefined) headers['idempotency-key'] = key;
    if (from !== undefined) headers['x-forwarded-for'] = from;
    if (body !== undefined) headers['content-type'] = 'application/json';
    this.sent++;
    try {
      const response = await this.pool.request({
        method,
        path,
        headers,
        body: body === undefined ? null : JSON.stringify(body),
      });
      const text = await response.body.text();
      return {
        kind: 'answered',
        sentAtMs,
        status: response.statusCode,
        body: parse(text),
        replayed: response.headers['idempotency-replayed'] === 'true',
      };
    } catch (error) {
      return lost(error, sentAtMs);
    }
  }
}

/** The problem code of a refusal, or the bare status where there is no problem document. */
export function codeOf(response: Responded): string {
  return typeof response.body.code === 'string' ? response.body.code : `HTTP_${response.status}`;
}

function parse(text: string): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
  } catch {
    return {}; // HTML or an empty body; the status is sufficient.
  }
}

const notSent = new Set(['ECONNREFUSED', 'UND_ERR_CONNECT_TIMEOUT', 'EHOSTUNREACH', 'ENOTFOUND']);

function lost(error: unknown, sentAtMs: number): Lost {
  const code = (error as { code?: string }).code ?? (error instanceof Error ? error.message : String(error));
  return { kind: 'lost', sentAtMs, reached: notSent.has(code) ? 'no' : 'maybe', why: code };
}

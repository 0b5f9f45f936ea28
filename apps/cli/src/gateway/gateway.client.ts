import { createHash } from 'node:crypto';
import { createWriteStream, rmSync } from 'node:fs';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { skuRule, skuSchema, type Page } from '@floodgate/contracts';
import { Failure, usageFailure } from '../failure.js';
import type { Connection } from './local-platform.js';
import { problemOf, refusal } from './refusal.js';
import { sendFile, type Answer, type FileBody } from './upload.js';

export interface Listed<T> {
  items: T[];
  more: boolean;
}
/** `isRepeated`: this is the answer to an earlier request with the same content. */
export interface AnsweredOnce<T> {
  value: T;
  isRepeated: boolean;
}
type Query = Readonly<Record<string, string | number | boolean>>;
interface Sending {
  body?: unknown;
  headers?: Record<string, string>;
  /** Absent: the time-out, or the interruption of the command. */
  signal?: AbortSignal;
  /** Reads the body of a successful answer. Absent: all of it, as text. */
  read?: (body: Body) => Promise<string>;
}
type Body = NonNullable<Response['body']>;

/** The largest page that the gateway returns. */
const pageMax = 100;
/** Error codes of connections that failed before any byte was sent. So the request has changed nothing. */
const notSent = new Set([
  'ECONNREFUSED',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'UND_ERR_CONNECT_TIMEOUT',
  'CERT_HAS_EXPIRED',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'ERR_TLS_CERT_ALTNAME_INVALID',
]);

/** Calls the gateway with one token. All calls throw a {@link Failure} unless they succeed. */
export class Gateway {
  /** @param timeoutMs for each answer, until its last byte */
  constructor(
    private readonly connection: Connection,
    private readonly timeoutMs: number,
    private readonly stop: AbortSignal,
  ) {}

  /** Ends with a slash. */
  get url(): URL {
    return this.connection.url;
  }

  /** Returns a client that still works after the command was interrupted, for requests that clean up. */
  evenIfStopped(): Gateway {
    return new Gateway(this.connection, this.timeoutMs, new AbortController().signal);
  }

  /**
   * Returns a client for the merchant of this sale, because only the merchant has access to its codes. This works only with the platform on
   * this machine; for others, the token decides on whose behalf requests are sent.
   */
  async asMerchantOf(saleId: string): Promise<Gateway> {
    if (!this.connection.tokenOf) return this;
    const { merchantId } = await this.get<{ merchantId: string }>(salePath(saleId));
    return this.asAccount(merchantId);
  }

  /** Returns a client for this account, if the platform runs on this machine. */
  asAccount(accountId: string): Gateway {
    const { tokenOf } = this.connection;
    return tokenOf ? new Gateway({ ...this.connection, token: tokenOf(accountId) }, this.timeoutMs, this.stop) : this;
  }

  get<T>(path: string, query: Query = {}): Promise<T> {
    return this.call('GET', path, query);
  }

  /** Returns the first event of a stream, and closes the stream. */
  async firstEvent<T>(path: string, query: Query): Promise<T> {
    const url = this.urlOf(path, query);
    const answer = await this.send('GET', url, { headers: { accept: 'text/event-stream' }, read: firstEventIn });
    return valueOf('GET', url, answer) as T;
  }

  post<T>(path: string, body?: unknown, query: Query = {}): Promise<T> {
    return this.call('POST', path, query, body);
  }

  /** Sends an idempotency key made from the content, so the same command again gets the first answer. */
  async postOnce<T>(path: string, body: unknown): Promise<AnsweredOnce<T>> {
    const key = createHash('sha256').update(JSON.stringify(body)).digest('base64url');
    const url = this.urlOf(path);
    const answer = await this.send('POST', url, { body, headers: { 'idempotency-key': key } });
    return { value: valueOf('POST', url, answer) as T, isRepeated: answer.isRepeated ?? false };
  }

  put<T>(path: string, body: unknown): Promise<T> {
    return this.call('PUT', path, {}, body);
  }

  patch<T>(path: string, body: unknown): Promise<T> {
    return this.call('PATCH', path, {}, body);
  }

  delete<T = void>(path: string, query: Query = {}): Promise<T> {
    return this.call('DELETE', path, query);
  }

  /** The first `limit` items, from as many pages as needed. `more`: there may be further ones. */
  async list<T>(path: string, limit: number): Promise<Listed<T>> {
    const items: T[] = [];
    let cursor: string | null = null;
    do {
      const page: Page<T> = await this.get(path, {
        limit: Math.min(pageMax, limit),
        ...(cursor === null ? {} : { cursor }),
      });
      items.push(...page.items);
      cursor = page.nextCursor;
    } while (cursor !== null && items.length < limit);
    return { items: items.slice(0, limit), more: items.length > limit || cursor !== null };
  }

  /** Sends a file. It may take any time, because the gateway reads only as fast as it can store. */
  async upload<T>(path: string, file: FileBody, query: Query = {}): Promise<T> {
    const url = this.urlOf(path, query);
    const answer = await this.answerTo('POST', url, () => sendFile(url, this.headers(), file, this.stop));
    return valueOf('POST', url, answer) as T;
  }

  /** Writes an answer of any length into a new file. An incomplete answer leaves no file. */
  async download(path: string, file: string): Promise<void> {
    const url = this.urlOf(path);
    valueOf('GET', url, await this.send('GET', url, { signal: this.stop, read: (body) => writeNewFile(file, body) }));
  }

  private async call<T>(method: string, path: string, query: Query, body?: unknown): Promise<T> {
    const url = this.urlOf(path, query);
    return valueOf(method, url, await this.send(method, url, { body })) as T;
  }

  private send(method: string, url: URL, { body, headers, signal, read }: Sending): Promise<Answer> {
    return this.answerTo(method, url, async () => {
      // The gateway sends no redirects, and one could send the token to another host.
      const response = await fetch(url, {
        method,
        headers: {
          ...this.headers(),
          ...headers,
          ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        },
        redirect: 'manual',
        signal: signal ?? AbortSignal.any([AbortSignal.timeout(this.timeoutMs), this.stop]),
        ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      });
      return {
        status: response.status,
        retryAfter: response.headers.get('retry-after'),
        text: read && response.ok && response.body ? await read(response.body) : await response.text(),
        isRepeated: response.headers.get('idempotency-replayed') === 'true',
      };
    });
  }

  private urlOf(path: string, query: Query = {}): URL {
    const url = new URL(path.replace(/^\//, ''), this.connection.url);
    for (const [name, value] of Object.entries(query)) url.searchParams.set(name, String(value));
    return url;
  }

  private headers(): Record<string, string> {
    return { authorization: `Bearer ${this.connection.token}`, accept: 'application/json' };
  }

  private async answerTo(method: string, url: URL, ask: () => Promise<Answer>): Promise<Answer> {
    try {
      return await ask();
    } catch (error) {
      if (this.stop.aborted)
        throw new Failure(
          'interrupted',
          method === 'GET' ? 'stopped' : 'stopped before the answer: it may have been done; look before you ask again',
        );
      throw unreachable(method, url, error, this.timeoutMs);
    }
  }
}

async function firstEventIn(body: Body): Promise<string> {
  let text = '';
  for await (const chunk of body.pipeThrough(new TextDecoderStream())) {
    text += chunk;
    const event = /^data: (.+)\n\n/m.exec(text);
    if (event) return event[1]!;
  }
  return text;
}

async function writeNewFile(file: string, body: Body): Promise<''> {
  try {
    await pipeline(Readable.fromWeb(body), createWriteStream(file, { flags: 'wx' }));
    return '';
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') rmSync(file, { force: true });
    throw error;
  }
}

/** @throws Failure unless the request succeeded */
function valueOf(method: string, url: URL, { status, retryAfter, text }: Answer): unknown {
  const value = parse(text);
  if (status < 200 || status >= 300) throw refusal(method, problemOf(status, value), retryAfter);
  if (value !== undefined || text === '') return value;
  throw new Failure('unknown', `${url.origin} answered ${status} with something else than JSON: is it the gateway?`);
}

/** Encodes a name or id for a path. Without this, `..` or a slash would lead to another resource. */
export function segment(text: string): string {
  if (/^[\w.~-]{1,128}$/.test(text) && !/^\.{1,2}$/.test(text)) return text;
  throw usageFailure(`${JSON.stringify(text)} is no id: letters, digits and . _ ~ - only`);
}

export const salePath = (saleId = ''): string => `/v1/admin/sales/${segment(saleId)}`;

/** Encodes a SKU, which may have any visible characters, for a path. */
export function skuSegment(text: string): string {
  const sku = skuSchema.safeParse(text);
  // `.` and `..` cannot be a segment of a URL, even if they are encoded.
  if (sku.success && !/^\.{1,2}$/.test(sku.data)) return encodeURIComponent(sku.data);
  throw usageFailure(`${JSON.stringify(text)} is no SKU: it ${skuRule}`);
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function unreachable(method: string, url: URL, error: unknown, timeoutMs: number): Failure {
  const code = codeOf(error);
  if (code !== null && notSent.has(code))
    return new Failure('unknown', `${url.origin} cannot be reached (${code}); nothing was asked`);
  const what =
    (error as Error).name === 'TimeoutError'
      ? `no answer from ${url.origin} within ${timeoutMs / 1000} s`
      : `the connection to ${url.origin} broke (${code ?? 'no reason given'})`;
  return new Failure('unknown', method === 'GET' ? what : `${what}: it may have been done; look before you ask again`);
}

/** The error code of the system, which fetch puts into different places. */
function codeOf(error: unknown): string | null {
  for (let cause: unknown = error; cause instanceof Error; cause = cause.cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (typeof code === 'string') return code;
  }
  return null;
}

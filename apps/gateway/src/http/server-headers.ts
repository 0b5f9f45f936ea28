import type { FastifyReply, FastifyRequest } from 'fastify';
import { exposedHeaders, neverCached } from './caching.js';

/**
 * Sent with every response: browsers must not guess its type, show it in a frame, run scripts in it or cache it. Does not
 * use helmet, because it would build the headers again for each of a million refusals.
 */
export const fixedHeaders = {
  'x-content-type-options': 'nosniff',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
  'x-frame-options': 'DENY',
  'referrer-policy': 'no-referrer',
  'cross-origin-resource-policy': 'same-origin',
  ...neverCached,
} as const;
/** One year. Only in production, where TLS is certain. */
const strictTransport = { 'strict-transport-security': 'max-age=31536000' };

const allowedMethods = 'GET, POST, PUT, PATCH, DELETE';
const allowedHeaders = 'authorization, content-type, idempotency-key, if-none-match, last-event-id, x-request-id';
/**
 * How long a browser caches a preflight. Each browser shortens this day to its own maximum: Chromium 2 h, Safari 10
 * min.
 */
const preflightSeconds = '86400';

export interface BrowserRules {
  production: boolean;
  /** Pages of these origins may call this API. */
  origins: readonly string[];
}

/** Headers by name, and as the flat list that Node writes fastest. */
export interface HeaderSet {
  readonly byName: Readonly<Record<string, string>>;
  readonly list: readonly string[];
}

const headerSet = (byName: Record<string, string>): HeaderSet => ({ byName, list: Object.entries(byName).flat() });

/** Adds the security headers, and CORS headers for configured origins. */
export class BrowserHeaders {
  private readonly others: HeaderSet;
  private readonly allowed: ReadonlyMap<string, HeaderSet>;

  constructor({ production, origins }: BrowserRules) {
    const headers = {
      ...fixedHeaders,
      ...(production ? strictTransport : {}),
      ...(origins.length > 0 ? { vary: 'origin' } : {}),
    };
    this.others = headerSet(headers);
    // Never with cookies, and never an origin that is not configured. Only `cachedFor` allows all origins.
    this.allowed = new Map(
      origins.map((origin) => [
        origin,
        headerSet({
          ...headers,
          'access-control-allow-origin': origin,
          'access-control-expose-headers': exposedHeaders,
        }),
      ]),
    );
  }

  /** @param origin the request's `Origin` header */
  of(origin: string | undefined): HeaderSet {
    return (origin === undefined ? undefined : this.allowed.get(origin)) ?? this.others;
  }

  /** Sets the headers. @returns true if it has answered the request, a preflight of a configured origin */
  set(request: FastifyRequest, reply: FastifyReply): boolean {
    const { origin } = request.headers;
    reply.headers(this.of(origin).byName);
    if (
      request.method !== 'OPTIONS' ||
      request.headers['access-control-request-method'] === undefined ||
      origin === undefined ||
      !this.allowed.has(origin)
    )
      return false;
    reply
      .headers({
        'access-control-allow-methods': allowedMethods,
        'access-control-allow-headers': allowedHeaders,
        'access-control-max-age': preflightSeconds,
      })
      .code(204)
      .send();
    return true;
  }
}

/** For responses that are written directly to the socket. */
export const fixedHeaderLines = Object.entries(fixedHeaders)
  .map(([name, value]) => `${name}: ${value}\r\n`)
  .join('');

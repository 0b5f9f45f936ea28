/** The headers that scripts of other origins may read. */
export const exposedHeaders = 'date, etag, idempotency-replayed, retry-after, x-request-id';

/** The default of all responses. Browsers obey `no-store`, but Fastly obeys only `private`. */
export const neverCached = { 'cache-control': 'private, no-store' } as const;

/**
 * The headers of a response that is the same for everybody. Pages of all origins may read it, because some CDNs ignore
 * `Vary: origin`, and would give one origin's CORS headers to another.
 * @param rules further directives of `Cache-Control`
 */
export const cachedFor = (seconds: number, ...rules: string[]): Readonly<Record<string, string>> => ({
  'cache-control': ['public', `max-age=${seconds}`, ...rules].join(', '),
  'access-control-allow-origin': '*',
  'access-control-expose-headers': exposedHeaders,
  vary: 'accept-encoding',
});

/** For a file whose name has the hash of its content. */
export const cachedForever = cachedFor(31_536_000, 'immutable');

/** A proxy, which counts in whole seconds, and the browser behind it each keep a response for its `max-age`. */
const keptAtMostMs = 3_000;

/** Cacheable for a second, unless a cache could then still serve the response after a change that is due in `changesInMs`. */
export const cachedUntilChange = (changesInMs: number): Readonly<Record<string, string>> =>
  cachedFor(changesInMs < keptAtMostMs ? 0 : 1);

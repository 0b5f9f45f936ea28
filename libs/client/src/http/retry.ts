import type { Client } from '../client.js';
import type { Refusal, Result } from './refusal.js';

/** Pauses between attempts: short at first, then about as long as the restart of a server. */
const pausesMs = [200, 500, 1_000, 2_000];

/**
 * Whether the server may have acted although the request failed. Then it is safe to repeat the request only with the same idempotency key.
 */
export const isUncertain = ({ code, status }: Refusal): boolean =>
  code === 'OUTCOME_UNKNOWN' ||
  code === 'INTERNAL' ||
  code === 'NO_ANSWER' ||
  (code === 'UNEXPECTED_ANSWER' && (status >= 500 || status < 400));

/** Whether the same request may succeed soon. */
export const isTemporary = (refusal: Refusal): boolean =>
  isUncertain(refusal) || refusal.status === 429 || refusal.status === 503 || refusal.status === 408;

/**
 * Sends a request until it succeeds or is refused for good. When the client's patience ends, the last temporary refusal is returned.
 * @param waitFor returns how long to wait after a refusal, or null to stop and return the refusal; undefined applies the usual rules
 */
export async function retry<T>(
  client: Client,
  send: () => Promise<Result<T>>,
  {
    signal,
    waitFor,
  }: { signal?: AbortSignal | undefined; waitFor?: (refusal: Refusal) => number | null | undefined } = {},
): Promise<Result<T>> {
  const untilMs = performance.now() + client.patienceMs;
  for (let tries = 0; ; tries++) {
    const response = await send();
    if (response.ok) return response;
    const own = waitFor?.(response);
    const pauseMs = own === undefined ? usualPause(response, tries) : own;
    if (pauseMs === null || signal?.aborted) return response;
    if (pauseMs > 0 && performance.now() + pauseMs > untilMs) return response;
    await pause(pauseMs, signal);
  }
}

function usualPause(refusal: Refusal, tries: number): number | null {
  if (!isTemporary(refusal)) return null;
  // Random, so that clients that lost the same server do not all return at the same time.
  const ownMs = (pausesMs[tries] ?? 2_000) * (0.5 + Math.random());
  return Math.max(ownMs, refusal.retryAfterMs ?? 0);
}

/** Waits; an abort ends it early. */
export function pause(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    if (signal?.aborted) end();
    else signal?.addEventListener('abort', end);
  });
}

import type { HttpResult, Responded } from './http-client.js';
import type { Pauses } from './pauses.js';

/** Back-off between tries: short at first, then one second, because a restart takes about that long. */
const backoffMs = [50, 150, 400, 1_000] as const;

/** True for temporary failures: the same call must be tried again. */
export const isPassing = (response: HttpResult): boolean =>
  response.kind === 'lost' || response.status >= 500 || response.status === 429 || response.status === 425;

/** Milliseconds before the next try: the server's `retryAfterMs` if present, else the back-off. */
export function pauseBefore(response: HttpResult, tries: number): number {
  const requested = response.kind === 'answered' ? response.body.retryAfterMs : undefined;
  const ms =
    typeof requested === 'number' && requested > 0
      ? requested
      : (backoffMs[Math.min(tries, backoffMs.length) - 1] ?? 1_000);
  return Math.min(ms, 5_000);
}

/**
 * Repeats the same call (with its idempotency key, if it has one) until the response is not a temporary failure.
 * @returns that answer, or null if `untilMs` (epoch) passed first or the run was stopped
 */
export async function persist(
  send: () => Promise<HttpResult>,
  { pauses, untilMs }: { pauses: Pauses; untilMs: number },
): Promise<Responded | null> {
  for (let tries = 1; !pauses.stopped; tries++) {
    const response = await send();
    if (!isPassing(response)) return response as Responded;
    const pauseMs = pauseBefore(response, tries);
    if (Date.now() + pauseMs > untilMs) return null;
    await pauses.sleep(pauseMs);
  }
  return null;
}

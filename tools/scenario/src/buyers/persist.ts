import type { Answer, Answered } from './http-client.js';
import type { Pauses } from './pauses.js';

/** Back-off between tries: short at first, then one second, because a restart takes about that long. */
const backoffMs = [50, 150, 400, 1_000] as const;

/** True for temporary failures: the same call must be tried again. */
export const isPassing = (answer: Answer): boolean =>
  answer.kind === 'lost' || answer.status >= 500 || answer.status === 429 || answer.status === 425;

/** Milliseconds before the next try: the server's `retryAfterMs` if present, else the back-off. */
export function pauseBefore(answer: Answer, tries: number): number {
  const requested = answer.kind === 'answered' ? answer.body.retryAfterMs : undefined;
  const ms =
    typeof requested === 'number' && requested > 0
      ? requested
      : (backoffMs[Math.min(tries, backoffMs.length) - 1] ?? 1_000);
  return Math.min(ms, 5_000);
}

/**
 * Repeats the same call (with its idempotency key, if it has one) until the answer is not a temporary failure.
 * @returns that answer, or null if `untilMs` (epoch) passed first or the run was stopped
 */
export async function persist(
  send: () => Promise<Answer>,
  { pauses, untilMs }: { pauses: Pauses; untilMs: number },
): Promise<Answered | null> {
  for (let tries = 1; !pauses.stopped; tries++) {
    const answer = await send();
    if (!isPassing(answer)) return answer as Answered;
    const pauseMs = pauseBefore(answer, tries);
    if (Date.now() + pauseMs > untilMs) return null;
    await pauses.sleep(pauseMs);
  }
  return null;
}

import { isShown } from '../browser/wake.js';
import type { Result } from '../http/refusal.js';
import { isTemporary } from '../http/retry.js';

/** Paid orders change seldom, but the shop can refund a part of the money. Up to half of the pause is added at random. */
const paidLookMs = 60_000;
/** The pauses after failed requests. The first are short, because the time to pay runs. Up to as much again is added at random. */
const loadAgainMs = [500, 1_500, 3_000];

export interface Reloads {
  /** Loads from time to time from now on. */
  regularly(): void;
  /** Loads once more soon, if the request has failed for a reason that passes. */
  after(response: Result<unknown>): void;
  stop(): void;
}

/** Decides when the buyer's reservations are loaded again. A hidden page waits, because it loads them when it is shown. */
export function reloadsOf(load: () => void): Reloads {
  let regular: ReturnType<typeof setInterval> | undefined;
  let again: ReturnType<typeof setTimeout> | undefined;
  let failures = 0;
  const loadIfShown = (): void => void (isShown() && load());
  return {
    regularly: () => {
      regular ??= setInterval(loadIfShown, paidLookMs * (1 + Math.random() / 2));
    },
    after: (response) => {
      clearTimeout(again);
      failures = response.ok ? 0 : failures + 1;
      if (response.ok || !isTemporary(response)) return;
      const pauseMs = loadAgainMs[failures - 1] ?? loadAgainMs.at(-1)!;
      again = setTimeout(loadIfShown, Math.max(pauseMs, response.retryAfterMs ?? 0) * (1 + Math.random()));
    },
    stop: () => {
      clearTimeout(again);
      clearInterval(regular);
      regular = undefined;
    },
  };
}

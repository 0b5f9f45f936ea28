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
  /**
   * Loads once more soon, if the request has failed for a reason that passes.
   * @param failures those before this request, if it is a retry. So the pauses are short again when the network returns
   */
  after(response: Result<unknown>, failures: number): void;
  stop(): void;
}

/** Decides when the buyer's reservations are loaded again. A hidden page waits, because it loads them when it is shown. */
export function reloadsOf(load: (failures?: number) => void): Reloads {
  let regular: ReturnType<typeof setInterval> | undefined;
  let again: ReturnType<typeof setTimeout> | undefined;
  const loadIfShown = (failures?: number): void => void (isShown() && load(failures));
  return {
    regularly: () => {
      regular ??= setInterval(loadIfShown, paidLookMs * (1 + Math.random() / 2));
    },
    after: (response, failures) => {
      clearTimeout(again);
      if (response.ok || !isTemporary(response)) return;
      const pauseMs = loadAgainMs[failures] ?? loadAgainMs.at(-1)!;
      again = setTimeout(
        () => loadIfShown(failures + 1),
        Math.max(pauseMs, response.retryAfterMs ?? 0) * (1 + Math.random()),
      );
    },
    stop: () => {
      clearTimeout(again);
      clearInterval(regular);
      regular = undefined;
    },
  };
}

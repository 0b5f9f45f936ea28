import { notWanted, type Refusal, type Result } from '../http/refusal.js';
import { pause } from '../http/retry.js';

export interface PaymentWaitOptions {
  /** Called every second with the time until the buyer's turn to pay, and with 0 when it has come. */
  onWait?: (waitMs: number) => void;
  /** Ends the wait. The buyer keeps the order and the turn. */
  signal?: AbortSignal;
}

/** Whether the provider's rate limit is reached, so that `retryAfterMs` is the time until the buyer's turn. */
export const isPaymentWait = ({ reason }: Refusal): boolean => reason === 'too-many-payments';

/** Sends a request that opens a payment, and repeats it at the buyer's turn, however far away that is. */
export async function withPaymentWait<T>(
  send: () => Promise<Result<T>>,
  { onWait, signal }: PaymentWaitOptions,
): Promise<Result<T>> {
  for (;;) {
    const result = await send();
    if (result.ok || !isPaymentWait(result)) return result;
    let waitMs = result.retryAfterMs || 1_000;
    const turnAtMs = Date.now() + waitMs;
    while (waitMs > 0) {
      onWait?.(waitMs);
      await pause(Math.min(waitMs, 1_000), signal);
      if (signal?.aborted) return notWanted;
      // Timers stand still while a phone sleeps, and its clock can be set back, so whichever is further along counts.
      waitMs = Math.min(waitMs - 1_000, turnAtMs - Date.now());
    }
    onWait?.(0);
  }
}

import { isShown } from '../browser/wake.js';
import type { Client } from '../client.js';
import { pause } from '../http/retry.js';
import { checkPayment } from '../orders.js';
import type { PaymentProgress } from '../types.js';

/** The pause between two questions about a payment that is being confirmed. */
const confirmAgainMs = 4_000;

export interface PaymentWatch {
  /** Null if nothing is known about a payment of the order. */
  of(orderId: string): PaymentProgress | null;
  /** Asks about the payment of an order, and again as long as it is being confirmed. Resolves after the first response. */
  look(orderId: string): Promise<void>;
  stop(): void;
}

/** Knows how far the payments of a buyer's orders are. */
export function watchPayments(client: Client, onChange: () => void): PaymentWatch {
  const known = new Map<string, PaymentProgress>();
  const looks = new Map<string, AbortController>();

  async function look(orderId: string): Promise<void> {
    looks.get(orderId)?.abort();
    const mine = new AbortController();
    looks.set(orderId, mine);
    const response = await checkPayment(client, orderId);
    if (mine.signal.aborted) return;
    if (response.ok && known.get(orderId) !== response.value) {
      known.set(orderId, response.value);
      onChange();
    }
    // `INVALID_TRANSITION` and the like mean that the order has ended; its reservation says so.
    if (known.get(orderId) !== 'confirming' || (!response.ok && response.status < 429 && response.status > 0)) return;
    void pause(confirmAgainMs, mine.signal).then(() => {
      // A hidden page asks when it is shown again.
      if (!mine.signal.aborted && isShown()) void look(orderId);
    });
  }
  return {
    of: (orderId) => known.get(orderId) ?? null,
    look,
    stop: () => {
      for (const one of looks.values()) one.abort();
      looks.clear();
      known.clear();
    },
  };
}

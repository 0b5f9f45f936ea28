import type { Client } from '../client.js';
import type { Result } from '../http/refusal.js';
import { retry } from '../http/retry.js';
import type { UnpaidReservations } from '../types.js';

/** How many more reservations the buyer can leave unpaid, in a sale with `limits.unpaidReservations`. Warn if `left` is 1. */
export const getUnpaidReservations = (client: Client, saleId: string): Promise<Result<UnpaidReservations>> =>
  retry(client, () => client.request(`/v1/sales/${encodeURIComponent(saleId)}/unpaid-reservations`));

import { newKey } from './browser/key-store.js';
import type { Client } from './client.js';
import type { Result } from './http/refusal.js';
import { retry } from './http/retry.js';
import type { Schemas } from './types.js';

/**
 * Withdraws from a paid order: from the named `items`, or from all that the order lists as `withdrawable`. The buyer gets a confirmation by
 * mail, and the shop refunds. Retries after a lost answer declare it only once.
 */
export function declareBuyerWithdrawal(
  client: Client,
  orderId: string,
  body: Schemas['BuyerWithdrawalRequest'] = {},
): Promise<Result<Schemas['BuyerWithdrawals']>> {
  const key = newKey();
  return retry(client, () => client.request(`/v1/orders/${orderId}/buyer-withdrawals`, { method: 'POST', key, body }));
}

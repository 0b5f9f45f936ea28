import type { Client } from './client.js';
import type { Result } from './http/refusal.js';
import { retry } from './http/retry.js';
import type { OrderRecipient, Recipient } from './types.js';

const pathOf = (orderId: string): string => `/v1/orders/${orderId}/recipient`;

/** Who gets an order, what its sale asks for, and whether the buyer may still change it. */
export const getRecipient = (client: Client, orderId: string): Promise<Result<OrderRecipient>> =>
  client.request(pathOf(orderId));

/**
 * Stores who gets an order, if the sale's `recipient` is `contact` or `address`. Possible from the reservation on, until the order is
 * packed. Payments do not wait for it, so call it first if the sale ships only to some countries, or has `countryTaxRates`.
 */
export async function setRecipient(
  client: Client,
  orderId: string,
  recipient: Recipient,
): Promise<Result<OrderRecipient>> {
  const result = await retry(client, () =>
    client.request<OrderRecipient>(pathOf(orderId), { method: 'PUT', body: recipient }),
  );
  // The gateway's own `detail` names at most one field.
  if (!result.ok && result.code === 'INVALID_REQUEST' && result.errors.length > 1)
    result.detail = result.errors.map(({ path, message }) => `${path}: ${message}.`).join(' ');
  return result;
}

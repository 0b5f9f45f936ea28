import { createHmac, randomUUID } from 'node:crypto';
import type { ProviderWebhook } from '@floodgate/payment-providers';
import { currency, price, type Placed } from './order-harness.js';

/** The webhook that a provider would send about a payment of this order. `type` without `payment.`. */
export function paymentWebhook(
  { rid }: Pick<Placed, 'rid'>,
  paymentId: string,
  type: string,
  changes: Partial<ProviderWebhook> = {},
): ProviderWebhook {
  return {
    id: randomUUID(),
    type: `payment.${type}`,
    paymentId,
    orderId: rid,
    amount: { amount: price, currency },
    occurredAt: new Date().toISOString(),
    ...changes,
  };
}

/** The value of the header `x-signature` that the sandbox provider would send with this body. */
export function signatureOf(body: string, secret: string, ageSeconds = 0): string {
  const t = Math.floor(Date.now() / 1000) - ageSeconds;
  return `t=${t},v1=${createHmac('sha256', secret).update(`${t}.${body}`).digest('hex')}`;
}

import { refuse, refuseField, type Refusal } from '../errors.js';
import { merchantOf, type Actor } from './fields.js';
import { hasRight, may } from './rights.js';

/** The merchant whose events, webhooks, partners or keys this person gets: their own, or as an operator the one that the request names. */
export function merchantFor(actor: Actor, wanted: string | null): string | Refusal {
  const merchantId = wanted ?? (hasRight(actor, 'sell') ? merchantOf(actor) : null);
  if (merchantId === null) return refuseField('/query/merchantId', 'merchant-id-needed');
  return may(actor, 'connect', { merchantId }) ? merchantId : refuse('FORBIDDEN', 'other-merchant');
}

import { refuse, refuseField, type Refusal } from '../errors.js';
import { merchantOf, type Actor } from './fields.js';

/** The merchant whose events, webhooks or partners this person gets: their own, or as an operator the one that the request names. */
export function merchantFor(actor: Actor, wanted: string | null): string | Refusal {
  const own = actor.roles.includes('merchant') ? merchantOf(actor) : null;
  const merchantId = wanted ?? own;
  if (merchantId === null)
    return refuseField('/query/merchantId', 'is needed', 'An operator must name the merchant with merchantId.');
  return merchantId === own || actor.roles.includes('operator')
    ? merchantId
    : refuse('FORBIDDEN', 'Merchants get only their own events, webhooks and partners.');
}

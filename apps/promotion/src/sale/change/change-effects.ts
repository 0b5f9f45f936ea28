import type { SaleState } from '@floodgate/contracts';
import type { FieldChange } from '../sale.entity.js';

/**
 * What a merchant's change of a field does. `draft`: it applies at once, and the sale must be submitted again. `now`: it applies at once.
 * `consent`: it waits for a second person.
 */
export type Effect = 'draft' | 'now' | 'consent' | 'refused';

const row = (approved: Effect, armed: Effect, open: Effect): Record<SaleState, Effect> => ({
  DRAFT: 'draft',
  REJECTED: 'draft',
  SUBMITTED: 'refused',
  APPROVED: approved,
  ARMED: armed,
  OPEN: open,
  PAUSED: open,
  ENDED: 'refused',
  WITHDRAWN: 'refused',
});
const always = row('now', 'now', 'now');
const consented = row('consent', 'consent', 'consent');
/** The order service copies these fields when the arming is requested, and Redis has some of them. */
const beforeArming = row('consent', 'refused', 'refused');
const never = row('refused', 'refused', 'refused');
const fixed = { ...never, DRAFT: 'refused', REJECTED: 'refused' } as const;

/** Every field that a merchant sets, and what its change does in each state. */
export const changeEffects: Record<FieldChange['field'], Record<SaleState, Effect>> = {
  title: always,
  description: always,
  imageUrls: always,
  closesAtMs: always,
  /** Only further accounts. */
  audience: always,
  /** Buyers of earlier orders are asked, too. */
  recipient: always,
  opensAtMs: row('consent', 'consent', 'refused'),
  paymentWindowSeconds: consented,
  limits: beforeArming,
  challenge: consented,
  /** It also moves with the opening. */
  collectByMs: beforeArming,
  latePayment: beforeArming,
  afterDecline: beforeArming,
  returns: beforeArming,
  codes: beforeArming,
  merchantId: fixed,
  mode: fixed,
  'items.title': always,
  'items.description': always,
  'items.imageUrl': always,
  'items.moreImageUrls': always,
  'items.deliveryNote': always,
  'items.price': consented,
  'items.listPrice': consented,
  'items.perAccount': beforeArming,
  'items.quota': beforeArming,
  /** They move with the opening, which is no change of this field. */
  'items.waves': beforeArming,
  'items.kind': never,
  'items.skuId': never,
};

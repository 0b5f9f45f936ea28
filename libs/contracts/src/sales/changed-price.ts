import { z } from 'zod';
import { recipientKinds } from '../people/recipient.js';

/** A price that has changed after the approval. It applies to reservations from `fromMs` on. Prices are in minor units. */
const changedPriceSchema = z.object({
  itemId: z.string().min(1).max(64),
  price: z.int().min(0),
  listPrice: z.int().min(0).nullable(),
  fromMs: z.int().min(0),
});
export type ChangedPrice = z.infer<typeof changedPriceSchema>;

/** What may change after the approval, besides the times. `prices`: those that have changed since the arming was requested. */
export const changedTerms = {
  paymentWindowMs: z.int().min(0).optional(),
  winnersWindowSeconds: z.int().min(1).optional(),
  recipient: z.enum(recipientKinds).optional(),
  prices: z.array(changedPriceSchema).optional(),
};

import { z } from 'zod';
import { idSchema, timeMs } from '../message-parts/message-fields.js';

/** What a price rise means for waiting buyers: they keep the old price, or have to accept the new one. */
export const priceRiseSchema = z.enum(['honour', 'ask']);
export type PriceRise = z.infer<typeof priceRiseSchema>;

/** A `QueueChange` for the entries made until `atMs`. `kind` is any text, because a later release can add one. */
const noticeSchema = z.object({
  kind: z.string(),
  atMs: timeMs,
  itemId: idSchema.optional(),
  title: z.string().optional(),
  extra: z.boolean().optional(),
  time: z.string().optional(),
  seconds: z.int().optional(),
  countries: z.array(z.string()).optional(),
});

/** A price that applied up to and including this version of the sale. */
const formerPriceSchema = z.object({ version: z.int().min(1), price: z.int().min(0), untilMs: timeMs });

/** What the edits of a public sale mean for its queue. Every version carries all of it, so a skipped message loses nothing. */
export const saleEditsSchema = z.object({
  /** The latest notice of each kind and item. */
  notices: z.array(noticeSchema),
  /** The prices that the merchant still honours, by item ID and oldest first. */
  prices: z.record(idSchema, z.array(formerPriceSchema)),
});
export type SaleEdits = z.infer<typeof saleEditsSchema>;

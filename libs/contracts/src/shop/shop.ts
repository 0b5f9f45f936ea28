import { z } from 'zod';
import type * as View from '../views/views.js';

/** The choices of a shop's look. The first of each is the default. */
export const shopChoices = {
  font: ['system', 'serif', 'geometric', 'mono'],
  corners: ['round', 'soft', 'square'],
  listPriceLabel: ['list-price', 'rrp', 'lowest-30-days'],
  stockCounts: ['shown', 'hidden'],
} as const;

/** How a merchant presents itself on the pages of its sales. Everything but the name is optional. */
const shopSchema = z.object({
  name: z.string(),
  /** Receipts name the seller with these three. `address` has the lines of the postal address. */
  legalName: z.string().optional(),
  address: z.array(z.string()).optional(),
  taxNumber: z.string().optional(),
  logoUrl: z.string().optional(),
  faviconUrl: z.string().optional(),
  /** Colours are `#rrggbb`. */
  accentColor: z.string().optional(),
  backgroundColor: z.string().optional(),
  /** Words of `shopChoices`. Any text is read, so that a later release can add words. */
  font: z.string().optional(),
  corners: z.string().optional(),
  listPriceLabel: z.string().optional(),
  stockCounts: z.string().optional(),
  imprintUrl: z.string().optional(),
  returnsUrl: z.string().optional(),
  privacyUrl: z.string().optional(),
  termsUrl: z.string().optional(),
  termsVersion: z.string().optional(),
  /** The shop's own checkout, with `{orderId}` in it. */
  checkoutUrl: z.string().optional(),
  /** The shop promises to tell winners itself. */
  notifiesWinners: z.boolean().optional(),
  /** The address form offers these countries first. */
  countries: z.array(z.string()).optional(),
});
export type Shop = z.infer<typeof shopSchema>;

/** A shop with what only its mails need. Sales and their pages do not carry these fields. */
export interface ShopProfile extends Shop {
  replyTo?: string | undefined;
  /** The merchant's own text about terms and withdrawal, for the confirmation of an order. */
  termsText?: string | undefined;
}

/** The terms that a merchant's new sales get unless the request states them. */
export type SaleDefaults = View.Schema<'SaleDefaults'>;

/** Gmail cuts a mail off after 102 KB. A text of this length in Latin letters stays below that. */
export const termsTextLengthMax = 50_000;

/**
 * The legal terms of a shop at one time: their page, and the shop's name for their version. `textId`: the SHA-256 of the shop's
 * `termsText`, by which promotion finds it.
 */
export const shopTermsSchema = z.object({
  url: z.string(),
  version: z.string().optional(),
  textId: z.string().optional(),
});
export type ShopTerms = z.infer<typeof shopTermsSchema>;

/** The name under which a merchant groups several sales, its sessions. */
const activitySchema = z.object({
  id: z.string(),
  title: z.string(),
  /** Buyers of one session cannot buy in another. Absent: false. */
  oneSessionPerBuyer: z.boolean().optional(),
});
export type Activity = z.infer<typeof activitySchema>;

/** What a sale belongs to. */
export const saleFrame = { shop: shopSchema.optional(), activity: activitySchema.optional() };

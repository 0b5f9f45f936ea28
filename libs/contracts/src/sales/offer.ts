import { z } from 'zod';
import type { ItemQuantity } from '../ids.js';
import { shopTermsSchema, type Shop, type ShopTerms } from '../shop/shop.js';
import { itemTerms } from '../terms/sale-terms.js';

/** Who sells, as a receipt names it. `address` has the lines of the postal address. */
const sellerSchema = z.object({
  name: z.string(),
  legalName: z.string().optional(),
  address: z.array(z.string()).optional(),
  taxNumber: z.string().optional(),
});
export type Seller = z.infer<typeof sellerSchema>;

export const sellerOf = ({ name, legalName, address, taxNumber }: Shop): Seller => ({
  name,
  legalName,
  address,
  taxNumber,
});

/** What tells a buyer which item this is. An order keeps it as it was at the buyer's click. */
const itemWordingSchema = z.object({
  itemId: z.string(),
  title: z.string(),
  options: itemTerms.options.message,
  imageUrl: itemTerms.imageUrl.message,
});
export type ItemWording = z.infer<typeof itemWordingSchema>;

/** What the buyer of an order has agreed to, as far as mails describe it. */
export interface OrderOffer {
  saleTitle: string;
  /** `price` is that of one unit, in minor units. */
  items: (ItemQuantity & {
    title: string;
    imageUrl?: string | null | undefined;
    kind: 'goods' | 'voucher';
    price: number;
    taxRate: number | null;
  })[];
  /** The order's units, without those that were refunded before they left. */
  keptUnits: readonly ItemQuantity[];
  isPickup: boolean;
  seller: Seller | null;
  terms: ShopTerms | null;
  createdAtMs: number;
}

/**
 * Changes of what buyers are offered. Each has its own time, so they may arrive twice and in any order. Prices come
 * with `sale.changed`.
 */
export const offerMessages = {
  /** promotion: a public sale has other words from `fromMs` on. Only what has changed is present. */
  'sale.reworded': z.object({
    saleId: z.string(),
    version: z.int().min(1),
    fromMs: z.int().min(0),
    title: z.string().optional(),
    items: z.array(itemWordingSchema),
  }),
  /** promotion: a merchant has saved the shop's profile. `terms` null: it has none. */
  'shop.saved': z.object({ merchantId: z.string(), terms: shopTermsSchema.nullable(), savedAtMs: z.number() }),
  /** promotion: a merchant sells under this name and address from `fromMs` on. */
  'seller.changed': z.object({ merchantId: z.string(), fromMs: z.number(), seller: sellerSchema }),
} as const;

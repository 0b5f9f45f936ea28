import type { Sale } from '../types.js';

/** The page of the shop's own checkout for an order. Null if the shop has no `checkoutUrl`. */
export const shopCheckoutUrl = ({ id, shop }: Pick<Sale, 'id' | 'shop'>, orderId: string): string | null =>
  shop?.checkoutUrl?.replaceAll('{orderId}', orderId).replaceAll('{saleId}', id) ?? null;

import type { Sale } from '@floodgate/client';

/** Whether reserving is the buyer's last step: a free order needs no payment, and one for pickup is paid at the counter. */
export const isBinding = (sale: Sale, amount: number): boolean =>
  !!sale.shop?.termsUrl && (amount === 0 || !!sale.collectBy);

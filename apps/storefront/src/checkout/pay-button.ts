import { formatMoney, type MyReservation, type Sale } from '@floodgate/client';
import type { Words } from '../texts/words.js';

/** More lines would cover most of a phone's screen. */
const barLinesMax = 3;

/** A button that orders needs all goods before it. If they do not fit into the bar, the button stays below them in the card. */
export const fitsPayBar = (sale: Sale, { items }: MyReservation): boolean =>
  !sale.shop?.termsUrl || items.length <= barLinesMax;

export function payLabel(sale: Sale, { amount }: MyReservation, isPaidInShop: boolean, { t, language }: Words): string {
  if (isPaidInShop) return t.checkout;
  return (sale.shop?.termsUrl ? t.orderAndPay : t.pay)(amount ? formatMoney(amount, language) : '');
}

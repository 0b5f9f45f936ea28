import type { PaymentOrder } from '../payment-provider.js';

/** Alipay's pages name a length of 256 without its unit, so this counts bytes. */
const bytesMax = 256;
/**
 * Alipay forbids "special characters such as /, = and &" (https://opendocs.alipay.com/open/028r8t). The others here have a meaning in
 * forms, JSON or HTML, are invisible, or do not exist in GBK, such as emoji.
 */
const unwanted = /[/=&+%"\\<>\s\p{C}\p{Variation_Selector}\u{10000}-\u{10FFFF}]+/gu;

/**
 * The title of a trade. Earlier releases always named the order, and their payments have no description, so their
 * trades keep this title.
 */
export function subjectOf({ description = '', orderId }: Pick<PaymentOrder, 'description' | 'orderId'>): string {
  const clean = description.replaceAll(unwanted, ' ').trim();
  const { read } = new TextEncoder().encodeInto(clean, new Uint8Array(bytesMax));
  return clean.slice(0, read).trimEnd() || `Order ${orderId}`;
}

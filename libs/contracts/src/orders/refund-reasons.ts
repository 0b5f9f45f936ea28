// Pages import this part alone, because it needs no schemas.

/**
 * The reasons of the platform's own refunds that are stored as English words. Stored rows have them, so they never change. The other
 * reasons of the platform are causes of an order, such as `payment-timeout`.
 */
export const storedRefundReasons = {
  'refunded-at-provider': 'made at the provider',
  chargeback: 'charged back by the bank',
  'chargeback-reversed': 'owed again after a chargeback was reversed',
  'buyer-withdrew': 'the buyer withdrew from the purchase',
  'price-lowered': 'the price was lowered before the payment arrived',
  /** One more word follows each of these two. */
  'paid-late': 'captured late, not reacquired: ',
  'paid-after-end': 'captured while the order was ',
} as const;

export type RefundReasonKey = keyof typeof storedRefundReasons;

/** The key of a stored reason. Causes of orders, and what staff have typed, come back as they are. */
export function refundReasonKey(stored: string): string {
  const known = Object.entries(storedRefundReasons).find(
    ([, words]) => stored === words || (words.endsWith(' ') && stored.startsWith(words)),
  );
  return known?.[0] ?? stored;
}

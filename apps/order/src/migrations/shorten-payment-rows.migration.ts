import type { Migration } from '@floodgate/platform';

/**
 * A paid order needs fewer bytes: the answer to its payment request is derived from the payment, which stores the
 * idempotency key. Of usual notices, a hash is stored instead of the body.
 */
export const shortenPaymentRows: Migration = {
  name: 'ShortenPaymentRows1768000023101',
  sql: `
      ALTER TABLE payment ADD COLUMN start_key text;
      ALTER TABLE payment_event ADD COLUMN facts uuid`,
};

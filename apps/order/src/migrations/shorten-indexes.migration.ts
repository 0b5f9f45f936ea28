import type { Migration } from '@floodgate/platform';

// Ids were the longest part of these indexes. Each table has its own transaction, which takes the strongest lock first. So it cannot
// deadlock with the running instances.

/** The id only sorts an account's orders of the same millisecond, which Postgres can do while it reads them. */
export const shortenAccountIndex: Migration = {
  name: 'ShortenAccountIndex1798713000001',
  sql: 'DROP INDEX orders_of_account; CREATE INDEX orders_of_account ON orders (account_id, created_at)',
};

/** A hash index stores four bytes of an id. It cannot be UNIQUE, so the same rule is an exclusion constraint. */
export const shortenPaymentIndexes: Migration = {
  name: 'ShortenPaymentIndexes1798713000002',
  sql: `
      DROP INDEX payment_moved, payment_one_pays;
      CREATE INDEX payment_moved ON payment (provider, updated_at) WHERE state IN ('CAPTURED', 'REFUNDED');
      ALTER TABLE payment ADD CONSTRAINT payment_one_pays EXCLUDE USING hash (rid WITH =) WHERE (pays)`,
};

import type { Migration } from '@floodgate/platform';

/** The countries of orders, and whether a fee without a rate is taxed like the goods. */
export const addOrderCountries: Migration = {
  name: 'AddOrderCountries1776000076301',
  sql: `
      CREATE TABLE order_country (
        sale_id text COLLATE "C" NOT NULL,
        rid text COLLATE "C" NOT NULL,
        country text NOT NULL,
        PRIMARY KEY (sale_id, rid)
      );
      -- Sales that are armed already keep their fee without a rate, because their receipts must not change.
      ALTER TABLE sale ADD COLUMN charges_follow_goods boolean NOT NULL DEFAULT false;
      ALTER TABLE sale ALTER COLUMN charges_follow_goods SET DEFAULT true`,
};

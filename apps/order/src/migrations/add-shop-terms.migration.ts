import type { Migration } from '@floodgate/platform';

/** The terms of shops and of orders, and the withdrawals of buyers. The new column has no default, so no row is written. */
export const addShopTerms: Migration = {
  name: 'AddShopTerms1775000066401',
  sql: `
      -- The present terms of each shop. Null: it has none.
      CREATE TABLE shop_terms (
        merchant_id  text PRIMARY KEY,
        terms        jsonb,
        saved_at_ms  double precision NOT NULL
      );
      ALTER TABLE orders ADD COLUMN terms jsonb;

      -- The type Declared in buyer-withdrawal.ts.
      CREATE TABLE buyer_withdrawal (
        sale_id      text COLLATE "C" NOT NULL,
        rid          text COLLATE "C" NOT NULL,
        number       int NOT NULL CHECK (number > 0),
        items        jsonb NOT NULL,
        reason       text,
        declared_at  timestamptz NOT NULL DEFAULT clock_ms(),
        answered_at  timestamptz,
        PRIMARY KEY (sale_id, rid, number)
      )`,
};

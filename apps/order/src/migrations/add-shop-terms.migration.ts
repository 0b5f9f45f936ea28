import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The terms of shops and of orders, and the withdrawals of buyers. The new column has no default, so no row is written. */
export class AddShopTerms1775000066401 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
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
      )`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE buyer_withdrawal, shop_terms; ALTER TABLE orders DROP COLUMN terms');
  }
}

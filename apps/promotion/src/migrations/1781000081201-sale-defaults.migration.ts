import type { MigrationInterface, QueryRunner } from 'typeorm';

/** What a merchant's new sales start with. It is not in `shop.profile`, which is public, and which each `save-shop` replaces. */
export class SaleDefaults1781000081201 implements MigrationInterface {
  name = 'SaleDefaults1781000081201';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('CREATE TABLE sale_defaults (merchant_id text PRIMARY KEY, defaults jsonb NOT NULL)');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE sale_defaults');
  }
}

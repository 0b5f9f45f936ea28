import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The tax rates of items. They never change after the sale was copied, so orders need no copy of them. */
export class AddTaxRates1775000066301 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    // In percent, included in the price. Null: the sale says nothing about the tax of this item.
    await runner.query('ALTER TABLE sale_item ADD COLUMN tax_rate float8');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sale_item DROP COLUMN tax_rate');
  }
}

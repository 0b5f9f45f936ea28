import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The limit of a product over all its variants. The variants have the same `product_no`; items without such a limit have none. */
export class AddProductLimits1777000077201 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sale_item ADD COLUMN product_no int, ADD COLUMN product_limit int');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sale_item DROP COLUMN product_no, DROP COLUMN product_limit');
  }
}

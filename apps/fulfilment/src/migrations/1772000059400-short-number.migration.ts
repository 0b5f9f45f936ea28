import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Staff find an order by the last six characters of its id. */
export class ShortNumber1772000059400 implements MigrationInterface {
  name = 'ShortNumber1772000059400';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('CREATE INDEX sold_order_by_short_number ON sold_order (lower(right(rid, 6) COLLATE "C"))');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP INDEX sold_order_by_short_number');
  }
}

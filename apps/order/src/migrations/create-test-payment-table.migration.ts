import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The payments of `floodgate doctor --pay`. They have no order, so they are in no sale's books. */
export class CreateTestPaymentTable1781000083402 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE test_payment (
        payment_id text PRIMARY KEY,
        provider text NOT NULL,
        amount bigint NOT NULL,
        currency text NOT NULL,
        expires_at timestamptz NOT NULL,
        noticed_at timestamptz,
        refunded_at timestamptz
      )`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE test_payment');
  }
}

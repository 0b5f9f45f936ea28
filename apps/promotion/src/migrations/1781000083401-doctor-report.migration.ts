import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The last result of `floodgate doctor`, in one row. */
export class DoctorReport1781000083401 implements MigrationInterface {
  name = 'DoctorReport1781000083401';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE doctor_report (
        one boolean PRIMARY KEY DEFAULT true CHECK (one),
        findings jsonb NOT NULL,
        checked_at timestamptz NOT NULL
      )`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE doctor_report');
  }
}

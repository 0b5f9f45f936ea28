import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Finds the recipients whose hashes lack the mark of the current form. A job hashes them again, and the index is then empty. */
export class Rehash1772000059420 implements MigrationInterface {
  name = 'Rehash1772000059420';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(
      'CREATE INDEX recipient_to_rehash ON recipient (rid) WHERE sealed IS NOT NULL AND released_at IS NULL AND 2 <> ALL (hashes)',
    );
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP INDEX recipient_to_rehash');
  }
}

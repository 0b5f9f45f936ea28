import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The confirmation of an entry is the first mail of a raffle. The old rows fit the wider check, so they are not read. */
export class EntryMail1779000079203 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
ALTER TABLE raffle_mail DROP CONSTRAINT raffle_mail_kind_check,
  ADD CONSTRAINT raffle_mail_kind_check CHECK (kind IN ('raffle-entered', 'not-drawn', 'raffle-over', 'raffle-cancelled')) NOT VALID,
  -- When the entry was made or changed. A later change gets a new confirmation.
  ADD COLUMN entered_at timestamptz`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
DELETE FROM raffle_mail WHERE kind = 'raffle-entered';
ALTER TABLE raffle_mail DROP COLUMN entered_at`);
  }
}

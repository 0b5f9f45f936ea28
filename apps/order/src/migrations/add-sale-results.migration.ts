import type { Migration } from '@floodgate/platform';

/** What the result of a sale needs besides its orders: the gateways' counts of attempts, and a sum for the list of sales. */
export const addSaleResults: Migration = {
  name: 'AddSaleResults1775000067401',
  sql: `
      ALTER TABLE sale ADD COLUMN opened_untallied boolean NOT NULL DEFAULT false;
      CREATE TABLE attempt_tally (
        sale_id text COLLATE "C" NOT NULL REFERENCES sale ON DELETE CASCADE,
        tally_id uuid NOT NULL,
        attempts bigint NOT NULL,
        refused jsonb NOT NULL,
        missed jsonb NOT NULL,
        PRIMARY KEY (sale_id, tally_id)
      );
      CREATE TABLE sale_total (
        sale_id text COLLATE "C" PRIMARY KEY REFERENCES sale ON DELETE CASCADE,
        kept bigint NOT NULL,
        counted_at timestamptz NOT NULL,
        took interval NOT NULL
      );
      UPDATE sale SET opened_untallied = true WHERE opens_at_ms < extract(epoch FROM clock_timestamp()) * 1000`,
};

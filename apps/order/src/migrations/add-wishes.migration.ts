import { letterCaseKeySql } from '@floodgate/contracts';
import type { Migration } from '@floodgate/platform';

/** Whether units that come back are for people who wished for them, and these wishes. */
export const addWishes: Migration = {
  name: 'AddWishes1769000045001',
  sql: `
      ALTER TABLE sale ADD COLUMN returns text NOT NULL DEFAULT 'line';
      CREATE TABLE wish (
        sale_id text COLLATE "C" NOT NULL,
        -- Lower numbers get units first.
        number bigint GENERATED ALWAYS AS IDENTITY,
        account_id text COLLATE "C" NOT NULL,
        ip_hash text NOT NULL,
        items jsonb NOT NULL,
        -- The first of the items; finds the wishes for an item.
        item_id text COLLATE "C" NOT NULL,
        made_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        -- The order that got the units. Null: the wish waits.
        rid text COLLATE "C",
        PRIMARY KEY (sale_id, number)
      );
      CREATE UNIQUE INDEX wish_of_person ON wish (sale_id, ${letterCaseKeySql('account_id')}) WHERE rid IS NULL;
      CREATE INDEX wish_with_order ON wish (sale_id, ${letterCaseKeySql('account_id')}) WHERE rid IS NOT NULL;
      CREATE INDEX wish_by_item ON wish (sale_id, item_id, number) WHERE rid IS NULL;
    `,
};

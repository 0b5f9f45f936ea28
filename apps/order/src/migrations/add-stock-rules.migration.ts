import type { Migration } from '@floodgate/platform';

/** Units that are kept for wishes, and two rules of a sale that the order service enforces too. */
export const addStockRules: Migration = {
  name: 'AddStockRules1771000058302',
  sql: `
      -- Free units that Redis does not offer until the wishes have had their turn. written_off contains them.
      ALTER TABLE lane_item ADD COLUMN for_wishes int NOT NULL DEFAULT 0;
      CREATE INDEX lane_item_for_wishes ON lane_item (sale_id) WHERE for_wishes > 0;
      ALTER TABLE wish ADD COLUMN got_kept_units boolean NOT NULL DEFAULT false;
      ALTER TABLE sale ADD COLUMN needs_all_codes boolean NOT NULL DEFAULT false,
        ADD COLUMN one_session_per_buyer boolean NOT NULL DEFAULT false;
      CREATE INDEX partner_order_issuing ON partner_order (account_id) WHERE state = 'ISSUING'`,
};

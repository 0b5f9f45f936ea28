import type { Migration } from '@floodgate/platform';

/** Units that pass between sessions are a change of stock in both. `PassOnUnitsJob` books those that only the later session has. */
export const addPassedUnits: Migration = {
  name: 'AddPassedUnits1771000058301',
  sql: `
      -- The part of passed_on that the ledger has dealt with.
      ALTER TABLE sale_item ADD COLUMN passed_out int NOT NULL DEFAULT 0;
      CREATE INDEX sale_item_to_pass_out ON sale_item (sale_id) WHERE passed_on > passed_out;
      -- The session that the units came from (delta above 0), or went to. Its row has the same rid.
      ALTER TABLE stock_change ADD COLUMN other_sale_id text COLLATE "C";
      ALTER TABLE stock_change DISABLE TRIGGER stock_change_stays;
      UPDATE stock_change SET other_sale_id = substring(reason FROM '^[0-9]+ units left of session (.+)$')
        WHERE account_id = 'platform' AND state = 'BOOKED' AND reason LIKE '% units left of session %';
      ALTER TABLE stock_change ENABLE TRIGGER stock_change_stays;
      CREATE INDEX stock_change_of_other_sale ON stock_change (other_sale_id) WHERE other_sale_id IS NOT NULL`,
};

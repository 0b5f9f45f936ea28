import type { Migration } from '@floodgate/platform';

/** Transfers between lanes are stored like the removal of units by an operator, but without an answer. */
export const addLaneTransfers: Migration = {
  name: 'AddLaneTransfers1766000013001',
  sql: `
      ALTER TABLE stock_change ADD COLUMN to_lane int, DROP CONSTRAINT booked_has_answer,
        ADD CONSTRAINT booked_has_answer CHECK ((state = 'BOOKED' AND to_lane IS NULL) = (answer IS NOT NULL))`,
};

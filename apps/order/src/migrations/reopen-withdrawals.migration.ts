import type { Migration } from '@floodgate/platform';

/** A withdrawal looks again when the lines of an order change. Earlier releases have left goods without a refund, too. */
export const reopenWithdrawals: Migration = {
  name: 'ReopenWithdrawals1771000058102',
  sql: `
      -- The buyers who keep their orders were told so.
      ALTER TABLE sale ADD COLUMN withdrawal_told boolean NOT NULL DEFAULT false;
      UPDATE sale s SET withdrawal_told = true, withdrawal_done = EXISTS (SELECT FROM sale_purge p WHERE p.sale_id = s.sale_id) WHERE withdrawal_done;
      -- Finds the order that another one has replaced at a pickup.
      CREATE INDEX move_to_replacement ON move (cause_id) WHERE cause = 'missing' AND cause_id IS NOT NULL`,
};

import type { Migration } from '@floodgate/platform';

/**
 * Exclusions that cancel unpaid orders, and that reach other sales.
 *
 * - `unpaid_orders`: how many the buyers had when it was requested. Null if it cancels none.
 * - `cancelled_rids`: the orders whose cancellation it has started. A payment may still have won the race.
 * - `sweep_at`: when to look for further unpaid orders.
 * - `copied_from`: the sale that it came from. `leader_id` is set if it is undone along with that sale's exclusion.
 * - `is_erased`: the person was erased, so the account is never copied to another sale.
 */
export const extendExclusions: Migration = {
  name: 'ExtendExclusions1799060009000',
  sql: [
    `ALTER TABLE exclusion ADD COLUMN unpaid_orders integer, ADD COLUMN cancelled_rids text[] NOT NULL DEFAULT '{}',
      ADD COLUMN sweep_at timestamptz NOT NULL DEFAULT '-infinity', ADD COLUMN copied_from text COLLATE "C", ADD COLUMN leader_id uuid`,
    'CREATE INDEX exclusion_cancelling ON exclusion (sweep_at) WHERE unpaid_orders IS NOT NULL',
    'CREATE INDEX exclusion_of_leader ON exclusion (leader_id) WHERE leader_id IS NOT NULL',
    'ALTER TABLE excluded_account ADD COLUMN is_erased boolean NOT NULL DEFAULT false',
  ],
};

import type { Migration } from '@floodgate/platform';

const triggerSql = (when: string): string =>
  `CREATE TRIGGER sold_order_news AFTER UPDATE ON sold_order REFERENCING OLD TABLE AS before NEW TABLE AS changed
  FOR EACH STATEMENT ${when} EXECUTE FUNCTION note_changed_orders()`;

/** The list gets a copy of each order's lines, and parcels write their own events. */
export const lines: Migration = {
  name: 'Lines1771000058500',
  sql: `
-- The lines are null, and their version is -1, until the comparison has read them.
ALTER TABLE sold_order ADD COLUMN lines jsonb, ADD COLUMN lines_version integer NOT NULL DEFAULT -1,
  ADD COLUMN owes_goods boolean NOT NULL DEFAULT false;
-- Finds the few orders that have their codes and still wait for goods, among all that have only vouchers.
CREATE INDEX sold_order_owing ON sold_order (delivery, paid_at) WHERE state = 'FULFILLED' AND owes_goods;
UPDATE sold_sale SET compare_at = '-infinity';
DROP TRIGGER sold_order_news ON sold_order;
${triggerSql(`WHEN (current_setting('floodgate.own_events', true) IS DISTINCT FROM 'on')`)}`,
};

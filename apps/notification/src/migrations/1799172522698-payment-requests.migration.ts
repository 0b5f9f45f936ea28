import type { Migration } from '@floodgate/platform';

/**
 * Lets sales take turns with their emails about orders, and records which sales are paid for in their shop. Every email that asks for
 * payment keeps its event, so the index of waiting winners leaves the others out.
 */
export const paymentRequests: Migration = {
  name: 'PaymentRequests1799172522698',
  sql: `
ALTER TABLE digest_sale ADD COLUMN is_paid_in_shop boolean NOT NULL DEFAULT false;
CREATE INDEX buyer_message_due_in_sale ON buyer_message
  ((CASE WHEN kind IN ('moved', 'called-off') THEN 'bulk' ELSE 'transactional' END), split_part(rid, '.', 1), claimed_until)
  WHERE state = 'pending';
DROP INDEX buyer_message_waiting_wins;
CREATE INDEX buyer_message_waiting_wins ON buyer_message (created_at)
  WHERE state = 'pending' AND win IS NOT NULL AND win ->> 'kind' IS NULL`,
};

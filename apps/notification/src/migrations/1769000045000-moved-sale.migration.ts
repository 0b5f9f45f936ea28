import type { Migration } from '@floodgate/platform';

/** What people were told about a sale before it was moved or called off, until they get the correction. */
export const movedSale: Migration = {
  name: 'MovedSale1769000045000',
  sql: `
-- moved_in: the version of the sale that people have to be told about. Null if there is nothing to correct.
ALTER TABLE digest_sale ADD COLUMN moved_in integer, ADD COLUMN told_opens_at timestamptz, ADD COLUMN told_closes_at timestamptz;
CREATE INDEX digest_sale_moved ON digest_sale (sale_id) WHERE moved_in IS NOT NULL;
-- Other messages are found by their order.
CREATE INDEX buyer_message_of_sale ON buyer_message (account_id) WHERE kind IN ('moved', 'called-off')`,
};

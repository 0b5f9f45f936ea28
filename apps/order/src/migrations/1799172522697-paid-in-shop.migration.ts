import type { Migration } from '@floodgate/platform';

/** Sales whose shop takes the payment in its own checkout. */
export const addPaidInShop: Migration = {
  name: 'AddPaidInShop1799172522697',
  sql: `
ALTER TABLE sale ADD COLUMN is_paid_in_shop boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN sale.is_paid_in_shop IS 'The shop takes the payment, so none can be started here.'`,
};

import type { Migration } from '@floodgate/platform';

/** A change of an approved sale that waits for a second person. */
export const saleProposal: Migration = {
  name: 'SaleProposal1769000030003',
  sql: 'ALTER TABLE sale ADD COLUMN proposal jsonb',
};

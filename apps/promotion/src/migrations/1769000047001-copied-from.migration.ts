import type { Migration } from '@floodgate/platform';

/** The sale of which a sale is a copy, so that an approver sees what differs. */
export const copiedFrom: Migration = {
  name: 'CopiedFrom1769000047001',
  sql: 'ALTER TABLE sale ADD COLUMN copied_from text',
};

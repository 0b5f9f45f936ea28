import type { Migration } from '@floodgate/platform';

/** The number of lanes of a sale. It is fixed at the approval, because it determines the lane of each buyer. */
export const saleLanes: Migration = {
  name: 'SaleLanes1766000013001',
  sql: 'ALTER TABLE sale ADD COLUMN lanes int NOT NULL DEFAULT 1 CHECK (lanes >= 1)',
};

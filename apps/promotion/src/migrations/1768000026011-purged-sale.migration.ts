import type { Migration } from '@floodgate/platform';

/** When the records of a sale were deleted. The sale itself stays, so that its id is never used again. */
export const purgedSale: Migration = {
  name: 'PurgedSale1768000026011',
  sql: 'ALTER TABLE sale ADD COLUMN purged_at timestamptz',
};

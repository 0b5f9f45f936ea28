import type { Migration } from '@floodgate/platform';

/** Every sale needs a code for each of its vouchers. */
export const dropNeedsAllCodes: Migration = {
  name: 'DropNeedsAllCodes1799174124728',
  sql: 'ALTER TABLE sale DROP COLUMN needs_all_codes',
};

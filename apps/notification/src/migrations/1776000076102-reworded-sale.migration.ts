import type { Migration } from '@floodgate/platform';

/** Whether the titles of a sale may have changed since it was stored. For sales that still sell, this is not known, so they are marked. */
export const rewordedSale: Migration = {
  name: 'RewordedSale1776000076102',
  sql: `
      ALTER TABLE digest_sale ADD COLUMN is_reworded boolean NOT NULL DEFAULT false;
      UPDATE digest_sale SET is_reworded = true WHERE closes_at > clock_timestamp()`,
};

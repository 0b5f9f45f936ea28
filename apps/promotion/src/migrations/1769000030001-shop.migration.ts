import type { Migration } from '@floodgate/platform';

/** The profiles of merchants' shops, and the description and pictures of a sale. Those of items are in the column `items`. */
export const shop: Migration = {
  name: 'Shop1769000030001',
  sql: `
      CREATE TABLE shop (merchant_id text PRIMARY KEY, profile jsonb NOT NULL);
      ALTER TABLE sale ADD COLUMN description text, ADD COLUMN image_urls text[]`,
};

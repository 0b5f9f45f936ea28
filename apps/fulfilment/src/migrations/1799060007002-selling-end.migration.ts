import type { Migration } from '@floodgate/platform';

/** When a sale's selling ended, and whether its merchant has yet to be told. */
export const sellingEnd: Migration = {
  name: 'SellingEnd1799060007002',
  sql: [
    'ALTER TABLE sale_news ADD COLUMN selling_ended_at_ms bigint, ADD COLUMN is_selling_end_due boolean NOT NULL DEFAULT false',
    'CREATE INDEX sale_news_selling_end ON sale_news (sale_id) WHERE is_selling_end_due',
  ],
};

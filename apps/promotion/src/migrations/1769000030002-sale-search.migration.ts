import type { Migration } from '@floodgate/platform';

/**
 * The words by which buyers find a sale, when a sale ended before its closing time, and which request has made it. The words have a table
 * of their own, so that changes of a sale do not write the index.
 */
export const saleSearch: Migration = {
  name: 'SaleSearch1769000030002',
  sql: `
      CREATE TABLE sale_words (sale_id text PRIMARY KEY REFERENCES sale ON DELETE CASCADE, words tsvector NOT NULL);
      CREATE INDEX sale_words_index ON sale_words USING gin (words);
      ALTER TABLE sale ADD COLUMN ended_at timestamptz, ADD COLUMN request_key text, ADD COLUMN request_body text;
      CREATE UNIQUE INDEX sale_of_request ON sale (request_key) WHERE request_key IS NOT NULL`,
};

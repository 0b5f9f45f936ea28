import type { Migration } from '@floodgate/platform';
import { escapeLiteral } from 'pg';

const foldedSql = (text: string): string => `lower(normalize(${text}, NFKC) COLLATE "C")`;

/** What `lower` does beyond ASCII depends on the database's locale, so the service lowers those letters, as it does for new sales. */
const lowerOtherLetters = (rows: readonly Record<string, unknown>[]): string => {
  const pairs = rows
    .map(({ text }) => String(text))
    .filter((text) => text !== text.toLowerCase())
    .map((text) => [text, text.toLowerCase()]);
  return `
    WITH lowered AS (SELECT pair ->> 0 AS old, pair ->> 1 AS new FROM json_array_elements(${escapeLiteral(JSON.stringify(pairs))}) AS pair),
    changed AS (
      SELECT p.sale_id, p.item, coalesce(n.new, p.name) AS name, t.new AS text
      FROM sale_product p JOIN lowered t ON t.old = p.text LEFT JOIN lowered n ON n.old = p.name)
    UPDATE sale_product p SET name = c.name, text = c.text FROM changed c WHERE (p.sale_id, p.item) = (c.sale_id, c.item)`;
};

/** Lets merchants search their earlier products without reading every sale. */
export const saleProducts: Migration = {
  name: 'SaleProducts1799415000002',
  sql: [
    `CREATE TABLE sale_product (
       sale_id text NOT NULL REFERENCES sale ON DELETE CASCADE, item integer NOT NULL, merchant_id text NOT NULL, recency bigint NOT NULL,
       kind text NOT NULL, name text NOT NULL, text text NOT NULL, PRIMARY KEY (sale_id, item))`,
    `INSERT INTO sale_product
     SELECT id, min(nth) - 1, merchant_id, -position, item ->> 'kind', ${foldedSql('name')},
       ${foldedSql(`name || E'\\n' || string_agg((item ->> 'title') || E'\\n' || (item ->> 'skuId'), E'\\n' ORDER BY nth)`)}
     FROM sale, jsonb_array_elements(items) WITH ORDINALITY AS listed (item, nth), coalesce(item ->> 'product', item ->> 'title') AS name
     WHERE NOT starts_with(id, 'rehearsal') GROUP BY id, name, item ->> 'kind'`,
    'SELECT DISTINCT own AS text FROM sale_product, unnest(ARRAY[name, text]) AS own WHERE octet_length(own) > length(own)',
    lowerOtherLetters,
    'CREATE INDEX sale_product_newest_first ON sale_product (merchant_id, recency, item)',
  ],
};

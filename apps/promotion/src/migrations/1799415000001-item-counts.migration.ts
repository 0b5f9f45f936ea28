import type { Migration } from '@floodgate/platform';

/** A brief list shows only these counts, and reading thousands of items for them made it slow. */
export const itemCounts: Migration = {
  name: 'ItemCounts1799415000001',
  sql: [
    'ALTER TABLE sale ADD COLUMN item_counts jsonb',
    `UPDATE sale SET item_counts = (
       SELECT jsonb_build_object('itemCount', count(*), 'units', coalesce(sum((item ->> 'quota')::bigint), 0),
         'productCount', count(DISTINCT item ->> 'product') + count(*) FILTER (WHERE item ->> 'product' IS NULL))
       FROM jsonb_array_elements(items) AS item)`,
    'ALTER TABLE sale ALTER item_counts SET NOT NULL',
  ],
};

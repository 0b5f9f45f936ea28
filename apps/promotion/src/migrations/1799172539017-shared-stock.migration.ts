import type { Migration } from '@floodgate/platform';

/**
 * Links each copy with the remaining stock to the sale whose stock it shares, also through other copies. A copy that has taken its units
 * over can't have taken more than it was created with, which keeps its restocks out of the count.
 */
export const sharedStock: Migration = {
  name: 'SharedStock1799172539017',
  sql: [
    'ALTER TABLE sale ADD COLUMN stock_of text, ADD COLUMN taken_stock jsonb',
    `WITH RECURSIVE link AS (
       SELECT c.id, c.copied_from AS source FROM sale c
       WHERE c.remaining_stock IS NOT NULL
         AND NOT EXISTS (SELECT FROM sale o WHERE o.id = c.copied_from AND o.remaining_stock IS NOT NULL)
       UNION ALL
       SELECT c.id, link.source FROM link JOIN sale c ON c.copied_from = link.id AND c.remaining_stock IS NOT NULL)
     UPDATE sale SET stock_of = link.source FROM link WHERE link.id = sale.id`,
    `UPDATE sale SET taken_stock = (
       SELECT jsonb_agg(jsonb_build_object('skuId', item -> 'skuId', 'units', units,
         'sourceLeft', CASE WHEN copied_from = stock_of THEN units ELSE 0 END))
       FROM jsonb_array_elements(items) AS item, LATERAL (SELECT least(
         (item ->> 'quota')::bigint + coalesce((item ->> 'passedOn')::bigint, 0),
         (SELECT min((created ->> 'quota')::bigint) FROM audit_log a, jsonb_array_elements(a.after -> 'items') AS created
          WHERE a.subject = sale.id AND a.action = 'create' AND created -> 'skuId' = item -> 'skuId')) AS units) AS taken)
     WHERE remaining_stock = '[]'`,
    'CREATE INDEX sale_by_stock ON sale (stock_of) WHERE stock_of IS NOT NULL',
  ],
};

import type { Migration } from '@floodgate/platform';

/** Most entries ask for one of a few carts, so each cart is taken apart only once per statement. */
const cartsOf = (rows: string): string => `
  SELECT sale_id, items, allow_partial, essential_item_ids, extra_item_ids, skip_reason, count(*) AS entries,
    array_agg(rank) FILTER (WHERE rank IS NOT NULL) AS ranks, array_agg(number) FILTER (WHERE rank IS NOT NULL) AS numbers
  FROM ${rows} WHERE rid IS NULL AND pseudonym IS NOT NULL AND skip_reason IS DISTINCT FROM 'excluded'
  GROUP BY sale_id, items, allow_partial, essential_item_ids, extra_item_ids, skip_reason`;

/** Each item of a partial cart is needed together with the essential ones, and an extra also with any one main item. */
const needs = `
  SELECT c.sale_id, n.need, unnest(c.ranks) AS rank, unnest(c.numbers) FROM cart c, LATERAL (
    SELECT DISTINCT (
      SELECT string_agg((i ->> 'itemId') || ':' || (i ->> 'quantity'), ',' ORDER BY i ->> 'itemId' COLLATE "C")
      FROM jsonb_array_elements(c.items) AS i
      WHERE NOT c.allow_partial OR i = wanted OR i = main OR i ->> 'itemId' = ANY (c.essential_item_ids)) COLLATE "C" AS need
    FROM jsonb_array_elements(c.items) AS wanted LEFT JOIN LATERAL (
      SELECT main FROM jsonb_array_elements(c.items) AS main
      WHERE wanted ->> 'itemId' = ANY (c.extra_item_ids) AND main ->> 'itemId' <> ALL (c.extra_item_ids) OFFSET 0) AS mains ON true) AS n
  WHERE c.ranks IS NOT NULL AND c.skip_reason IS DISTINCT FROM 'price-changed'`;

/** Adding and removing an entry both flip its bit. */
const countDemand = (sign: '+' | '-'): string => `
  INSERT INTO queue_demand AS d SELECT sale_id, item_id, block, ${sign}sum(entries), bit_xor(ranks) FROM (
    SELECT c.sale_id, unnest(ARRAY(SELECT '' UNION ALL SELECT jsonb_array_elements(c.items) ->> 'itemId')) AS item_id, b.*
    FROM cart c, LATERAL (
      SELECT rank / 2048, count(*), bit_xor(set_bit(B'0'::bit(2048), rank % 2048, 1)) FROM unnest(c.ranks) AS rank GROUP BY 1
      UNION ALL SELECT -1, c.entries, NULL) AS b (block, entries, ranks)) AS counted
  GROUP BY 1, 2, 3 ORDER BY 1, 2, 3
  ON CONFLICT (sale_id, item_id, block) DO UPDATE SET entries = d.entries + excluded.entries, ranks = d.ranks # excluded.ranks`;

const keepHistory = (condition: string): string => `
  INSERT INTO wish_history
  SELECT sale_id, since, nextval('queue_clock'), rank, pseudonym, items, allow_partial, max_total, skip_reason, essential_item_ids,
    extra_item_ids
  FROM before WHERE rank IS NOT NULL AND ${condition}`;

const followWishes = `
  CREATE OR REPLACE FUNCTION follow_wishes() RETURNS trigger LANGUAGE plpgsql
  SET search_path FROM CURRENT SET enable_seqscan = off SET enable_sort = off SET jit = off AS $$
  BEGIN
    IF TG_OP <> 'INSERT' THEN
      WITH cart AS (${cartsOf('before')}), removed AS (
        DELETE FROM queue_need WHERE ctid = ANY (ARRAY(
          SELECT (SELECT ctid FROM queue_need WHERE sale_id = gone.sale_id AND need = gone.need AND rank = gone.rank)
          FROM (${needs}) AS gone)))
      ${countDemand('-')};
    END IF;
    IF TG_OP <> 'DELETE' THEN
      WITH cart AS (${cartsOf('after')}), added AS (INSERT INTO queue_need ${needs})
      ${countDemand('+')};
    END IF;
    IF TG_OP = 'UPDATE' THEN
      ${keepHistory('since NOT IN (SELECT since FROM after WHERE since IS NOT NULL)')};
    ELSIF TG_OP = 'DELETE' THEN
      ${keepHistory('true')};
    END IF;
    RETURN NULL;
  END $$`;

const comments = `
  COMMENT ON COLUMN sale_item.is_extra IS 'The merchant has marked the item as an add-on, which never uses up a rank by itself.';
  COMMENT ON COLUMN wish.extra_item_ids IS 'With allow_partial, the items that are only ordered with one of the others. Follows the sale.';
  COMMENT ON COLUMN wish_history.extra_item_ids IS 'wish.extra_item_ids in this version.'`;

/** Entries without extras keep the needs that they had, so `queue_need` stays as it is. */
export const addExtras: Migration = {
  name: 'AddExtras1799060010000',
  sql: [
    'ALTER TABLE wish ADD COLUMN extra_item_ids text[]',
    'ALTER TABLE wish_history ADD COLUMN extra_item_ids text[]',
    'ALTER TABLE sale_item ADD COLUMN is_extra boolean NOT NULL DEFAULT false',
    followWishes,
    comments,
  ],
};

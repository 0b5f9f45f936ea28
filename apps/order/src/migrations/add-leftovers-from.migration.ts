import type { Migration } from '@floodgate/platform';

/**
 * A session takes only the leftovers of the session that it names. Stored sessions name the one before them, unless that would sell a
 * unit for less than it was approved at. The promotion service links its sales by the same rule.
 */
export const addLeftoversFrom: Migration = {
  name: 'AddLeftoversFrom1799172286249',
  sql: [
    'ALTER TABLE sale ADD COLUMN leftovers_from text COLLATE "C"',
    `
    DO $$
    DECLARE
      session record;
      previous record;
      chain text[];
    BEGIN
      SELECT NULL::text COLLATE "C" AS sale_id, NULL::text COLLATE "C" AS activity_id, NULL::bigint AS opens_at_ms INTO previous;
      FOR session IN
        SELECT sale_id, activity_id, opens_at_ms, currency FROM sale
        WHERE activity_id IS NOT NULL AND state <> 'WITHDRAWN' ORDER BY activity_id, opens_at_ms, sale_id
      LOOP
        IF previous.activity_id = session.activity_id AND previous.opens_at_ms < session.opens_at_ms AND NOT EXISTS (
          SELECT FROM sale_item item JOIN sale_item earlier USING (sku_id) JOIN sale source ON source.sale_id = earlier.sale_id
          WHERE item.sale_id = session.sale_id AND earlier.sale_id = ANY (chain)
            AND (item.price < earlier.price OR session.currency <> source.currency))
        THEN
          UPDATE sale SET leftovers_from = previous.sale_id WHERE sale_id = session.sale_id;
          chain := chain || session.sale_id;
        ELSE
          chain := ARRAY[session.sale_id];
        END IF;
        previous := session;
      END LOOP;
    END $$`,
  ],
};

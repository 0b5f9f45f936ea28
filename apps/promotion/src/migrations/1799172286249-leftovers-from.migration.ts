import type { Migration } from '@floodgate/platform';

/**
 * Stored sessions roll over without naming each other. Each now names the one before it, unless that would sell a unit for less than
 * it was approved at. The order service links its copies by the same rule.
 */
export const leftoversFrom: Migration = {
  name: 'LeftoversFrom1799172286249',
  sql: `
    DO $$
    DECLARE
      session record;
      previous record;
      chain text[];
    BEGIN
      SELECT NULL::text AS id, NULL::text AS activity_id, NULL::timestamptz AS opens_at INTO previous;
      FOR session IN
        SELECT id, activity_id, opens_at FROM sale
        WHERE state <> 'WITHDRAWN' AND activity_id IN (SELECT activity_id FROM sale WHERE closes_at > now())
        ORDER BY activity_id, opens_at, id
      LOOP
        IF previous.activity_id = session.activity_id AND previous.opens_at < session.opens_at AND NOT EXISTS (
          SELECT FROM sale own, jsonb_array_elements(own.items) AS item, sale source, jsonb_array_elements(source.items) AS earlier
          WHERE own.id = session.id AND source.id = ANY (chain) AND earlier ->> 'skuId' = item ->> 'skuId'
            AND (item #> '{price,amount}' < earlier #> '{price,amount}' OR item #> '{price,currency}' <> earlier #> '{price,currency}'))
        THEN
          UPDATE sale SET more_terms = more_terms || jsonb_build_object('leftoversFrom', previous.id) WHERE id = session.id;
          chain := chain || session.id;
        ELSE
          chain := ARRAY[session.id];
        END IF;
        previous := session;
      END LOOP;
    END $$`,
};

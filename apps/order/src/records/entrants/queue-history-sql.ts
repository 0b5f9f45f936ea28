import { personKeyInSale, personRules, placePseudonymsOf } from '@floodgate/contracts';
import { texts, type Database } from '@floodgate/platform';
import { entriesKeptDays, type Entry } from '../../queue/state/entry-sql.js';
import type { QueueSale } from '../../queue/state/queue-sales.js';
import type { Overtaking } from './entry-reason.js';
import { isWaitingSql } from '../../purchase/gate/queue-entry-sql.js';

/** What someone had asked for when they left. Before the draw, nothing is kept, so it has no rank and no items. */
export type LeftEntry = Pick<Entry, 'rank' | 'items' | 'maxTotal'>;

/** These sales and those in which the person has a waiting entry, newest first. Sales that are not armed yet come first. */
export async function newestSales(
  database: Database,
  accountId: string,
  saleIds: readonly string[],
): Promise<string[]> {
  const keys = personRules.map((personRule) => personKeyInSale({ personRule }, accountId));
  const rows = await database.query<{ saleId: string }>(
    `SELECT sale_id AS "saleId" FROM (
       SELECT q.sale_id FROM queue q, unnest($1::text[]) AS wanted (key), LATERAL (SELECT FROM queue_entry
         WHERE ${isWaitingSql('q.sale_id', 'wanted.key')} OFFSET 0) AS w
       UNION SELECT unnest($2::text[])) AS entered LEFT JOIN sale USING (sale_id) ORDER BY opens_at_ms DESC NULLS FIRST, sale_id`,
    [texts(keys), texts(saleIds)],
  );
  return rows.map(({ saleId }) => saleId);
}

/**
 * The last request at the person's place. The caller must rule out that it is waiting or has won. Erasure and retention also
 * delete entries, so their places are ignored.
 */
export async function findLeftEntry(database: Database, sale: QueueSale, accountId: string): Promise<LeftEntry | null> {
  const [left] = await database.query<LeftEntry>(
    `SELECT h.rank, coalesce(h.items, '[]') AS items, h.max_total AS "maxTotal"
     FROM queue_place p JOIN queue q USING (sale_id)
     LEFT JOIN LATERAL (SELECT * FROM queue_entry_history WHERE sale_id = p.sale_id AND rank = p.rank ORDER BY since DESC LIMIT 1) AS h ON true
     WHERE p.sale_id = $1 AND p.pseudonym = ANY ($2::text[]) AND p.is_erased IS NULL
       AND (h.rank IS NOT NULL OR p.in_draw AND NOT p.awaits_entry AND q.adopted_to_rank = 0)
       AND NOT EXISTS (SELECT FROM sale WHERE sale_id = $1 AND archived_at < now() - make_interval(days => $3))
     ORDER BY h.rank DESC NULLS LAST LIMIT 1`,
    [sale.saleId, texts(placePseudonymsOf(sale, accountId)), entriesKeptDays],
  );
  return left ?? null;
}

export const readOvertakings = (database: Database, saleId: string, { entryId }: Entry): Promise<Overtaking[]> =>
  database.query<Overtaking>(overtakingsSql, [saleId, entryId]);

/** The units that were free when the queue ended. Orders that ended afterwards were of no use to it. */
export function readLeftovers(
  database: Database,
  saleId: string,
  { items }: Entry,
): Promise<{ itemId: string; free: number }[]> {
  return database.query<{ itemId: string; free: number }>(leftoversSql, [
    saleId,
    texts(items.map(({ itemId }) => itemId)),
  ]);
}

/**
 * Most entries rank behind the last winner, so their rounds aren't read. A direct buyer has no rank, and counts as behind everyone who
 * had an entry at the time. A place with `awaits_entry` holds a rank without an entry, so a worse rank can win when there is no `version`.
 */
const overtakingsSql = `
WITH entry AS (SELECT * FROM queue_entry WHERE sale_id = $1 AND entry_id = $2 AND rank IS NOT NULL),
  version AS (
    SELECT int8range(since, NULL) AS clocks, items, skip_reason FROM entry
    UNION ALL SELECT int8range(since, until), items, skip_reason FROM queue_entry_history
    WHERE sale_id = $1 AND rank = (SELECT rank FROM entry)),
  wanted AS MATERIALIZED (
    SELECT i."itemId", e.rank, CASE WHEN e.rank < p.rank THEN 0 ELSE (SELECT min(lower(clocks)) FROM version) END AS from_clock
    FROM entry e CROSS JOIN jsonb_to_recordset(e.items) AS i ("itemId" text)
      LEFT JOIN last_place p ON p.sale_id = $1 AND p.item_id = i."itemId"
    WHERE e.rank < p.rank OR (SELECT has_direct_orders FROM queue WHERE sale_id = $1))
SELECT w."itemId", (v.items @> jsonb_build_array(jsonb_build_object('itemId', w."itemId"))) IS TRUE AS "wasRequested",
  v.skip_reason AS "skipReason"
FROM wanted w CROSS JOIN LATERAL (
    SELECT clock FROM queue_round WHERE sale_id = $1 AND clock > w.from_clock
      AND jsonb_path_exists(grants, CASE WHEN clock <@ ANY (ARRAY(SELECT clocks FROM version))
        THEN jsonpath '$[*] ? (!(@.rank <= $rank) && @.items[*].itemId == $itemId)'
        ELSE jsonpath '$[*] ? (@.rank > $rank && @.items[*].itemId == $itemId)' END, to_jsonb(w))
    ORDER BY clock DESC LIMIT 1) AS r
  LEFT JOIN LATERAL (SELECT * FROM version WHERE clocks @> r.clock ORDER BY clocks DESC LIMIT 1) AS v ON true
ORDER BY r.clock DESC`;

const leftoversSql = `
SELECT i.item_id AS "itemId", CASE WHEN l.free = 0 THEN 0 ELSE greatest(0, l.free - (
    SELECT coalesce(sum(line.quantity), 0) FROM orders o, jsonb_to_recordset(o.items) AS line ("itemId" text, quantity int)
    WHERE o.sale_id = $1 AND o.state = 'CLOSED' AND o.version > 1 AND line."itemId" = i.item_id
      AND o.updated_at >= least(to_timestamp(s.ended_at_ms / 1000.0), q.closed_at))) END AS free
FROM sale_item i JOIN sale s USING (sale_id) JOIN queue q USING (sale_id),
  LATERAL (SELECT i.passed_out + sum(allotment - held - sold - burned) AS free FROM lane_item
    WHERE sale_id = $1 AND item_id = i.item_id) AS l
WHERE i.sale_id = $1 AND i.item_id = ANY ($2::text[])`;

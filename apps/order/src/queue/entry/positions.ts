import { numbers, texts, type Database } from '@floodgate/platform';
import type { Entry } from '../state/entry-sql.js';
import { rankedUpTo, type Queue } from '../state/queue-row.js';

/** How many better-ranked entries are waiting for an item. Pages, emails and support's replies all show this count, and never the rank. */
export type Position = (itemId: string) => number;

type Ranked = Pick<Entry, 'items' | 'rank'>;

/** The positions of these waiting entries. An entry has none until the draw has reached its rank. */
export async function readPositions<Waiting extends Ranked>(
  database: Database,
  saleId: string,
  queue: Queue | null,
  entries: readonly Waiting[],
): Promise<Map<Waiting, Position>> {
  // Behind this rank, a position would count only some of those ahead.
  const lastKnown = queue ? rankedUpTo(queue) : 0;
  const placed = entries.filter(({ rank }) => rank && rank <= lastKnown);
  const wanted = placed.flatMap(({ items, rank }) => items.map(({ itemId }) => ({ itemId, rank: rank! })));
  const ahead = await countAhead(database, saleId, wanted);
  return new Map(placed.map((entry) => [entry, (itemId) => ahead(itemId, entry.rank!)]));
}

/** Counts the waiting entries ahead of these ranks, and returns a look-up. */
async function countAhead(
  database: Database,
  saleId: string,
  wanted: readonly { itemId: string; rank: number }[],
): Promise<(itemId: string, rank: number) => number> {
  if (wanted.length === 0) return () => 0;
  const rows = await database.query<{ key: string; ahead: number }>({
    name: 'entries-ahead',
    text: aheadSql,
    values: [saleId, texts(wanted.map(({ itemId }) => itemId)), numbers(wanted.map(({ rank }) => rank))],
  });
  const counts = new Map(rows.map(({ key, ahead }) => [key, ahead]));
  return (itemId, rank) => counts.get(`${itemId}/${rank}`)!;
}

/** A batch's ranks are mostly in the same block, so the counters are read once per item and block. */
const aheadSql = `
SELECT item_id || '/' || rank AS key, earlier + coalesce(bit_count(substring(own FOR rank % 2048)), 0) AS ahead FROM (
  SELECT n.item_id, d.earlier, d.own, unnest(n.wanted) AS rank
  FROM (SELECT $1::text AS sale_id, item_id, rank / 2048 AS block, array_agg(rank) AS wanted
      FROM unnest($2::text[], $3::int[]) AS m (item_id, rank) GROUP BY item_id, block OFFSET 0) AS n,
    LATERAL (SELECT coalesce(sum(entries) FILTER (WHERE block < n.block), 0) AS earlier, bit_or(ranks) FILTER (WHERE block = n.block) AS own
      FROM queue_demand WHERE sale_id = n.sale_id AND item_id = n.item_id AND block BETWEEN 0 AND n.block) AS d) AS w`;

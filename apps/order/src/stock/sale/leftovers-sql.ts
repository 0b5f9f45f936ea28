import { leftoverSourcesMax, type AwaitedLeftovers } from '@floodgate/contracts';
import { numbers, texts, type Database, type Transaction } from '@floodgate/platform';

/**
 * An array of the sessions whose unsold units can reach this one: the session that it names, the one that this names, and so on. So
 * units also get past a session that has ended, was cancelled or lacks their SKU.
 */
export const leftoverSourcesSql = (sale: string): string => `ARRAY(
  WITH RECURSIVE source (sale_id, distance) AS (
    SELECT ${sale}.leftovers_from, 1
    UNION ALL SELECT (SELECT leftovers_from FROM sale named WHERE named.sale_id = source.sale_id), distance + 1
    FROM source WHERE source.sale_id IS NOT NULL AND distance < ${leftoverSourcesMax})
  SELECT sale_id FROM source)`;

/** A sale's `AwaitedLeftovers`. Null if it has never expected any. */
export const awaitedLeftoversSql = (sale: string): string => `CASE WHEN ${sale}.leftovers_version > 0 THEN
  json_build_object('version', ${sale}.leftovers_version, 'dueAtMs', (SELECT coalesce(json_object_agg(item_id, leftovers_at_ms), '{}')
    FROM sale_item WHERE sale_id = ${sale}.sale_id AND leftovers_at_ms IS NOT NULL)) END`;

/**
 * Stores when these items' leftovers are due, or null for none. The caller has locked the sale's lanes, and sends the result to Redis.
 * The sale's id comes from the subquery, so that Postgres looks up each item by its key.
 */
export async function awaitLeftovers(
  tx: Transaction,
  saleId: string,
  dueAtMs: ReadonlyMap<string, number | null>,
): Promise<AwaitedLeftovers> {
  await tx.query(
    `UPDATE sale_item i SET leftovers_at_ms = nullif(c.at_ms, 0)
     FROM (SELECT $1::text AS sale_id, * FROM unnest($2::text[], $3::bigint[]) AS n (item_id, at_ms) OFFSET 0) AS c
     WHERE i.sale_id = c.sale_id AND i.item_id = c.item_id`,
    [saleId, texts([...dueAtMs.keys()]), numbers([...dueAtMs.values()].map((atMs) => atMs ?? 0))],
  );
  const [sale] = await tx.query<{ leftovers: AwaitedLeftovers }>(
    `UPDATE sale s SET leftovers_version = leftovers_version + 1 WHERE sale_id = $1 RETURNING ${awaitedLeftoversSql('s')} AS leftovers`,
    [saleId],
  );
  return sale!.leftovers;
}

/**
 * The items of a sale whose leftovers are on their way to Redis: they fell due in the last 30 seconds, or were recorded in the last 5.
 * Those that are later than that are held up by a waitlist, and aren't worth waiting for.
 */
export async function itemsWithArrivingLeftovers(database: Database, saleId: string): Promise<Set<string>> {
  const rows = await database.query<{ itemId: string }>(
    `SELECT item_id AS "itemId" FROM sale_item
     WHERE sale_id = $1 AND extract(epoch FROM now()) * 1000 - leftovers_at_ms BETWEEN 0 AND 30000
     UNION SELECT item_id FROM stock_change
     WHERE sale_id = $1 AND other_sale_id IS NOT NULL AND delta > 0 AND asked_at > now() - interval '5 seconds'`,
    [saleId],
  );
  return new Set(rows.map(({ itemId }) => itemId));
}

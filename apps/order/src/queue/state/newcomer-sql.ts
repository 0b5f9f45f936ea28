import { queueEntriesMax } from '@floodgate/contracts';
import { sqlState, type Database } from '@floodgate/platform';
import { entriesJson, entryRowsSql, insertEntriesSql, type Entry } from './entry-sql.js';
import { lockedSeconds, lockQueueSql, type Queue } from './queue-row.js';
import type { QueueSale } from './queue-sales.js';

const uniqueViolation = '23505';

/** What was decided for people without a place, from a read of the queue without its lock. */
export interface Newcomers {
  /** The queue as the decision has left it. */
  queue: Queue;
  /** Each one gets a new place with its rank. Those without a rank are in the draw. */
  entries: readonly Entry[];
  /** From this time on, the decision would be a different one. */
  validUntilMs: number;
}

/**
 * Locks the queue and stores its newcomers in a single statement, so the lock is never held while Postgres waits for this process.
 * The statement that counts the ranks also commits them, so they become visible in order and without gaps.
 * @returns how far their ranks have moved back because others joined first, or null if the decision is outdated and nothing was stored
 */
export async function addNewcomers(
  database: Database,
  sale: QueueSale,
  { queue, entries, validUntilMs }: Newcomers,
): Promise<number | null> {
  const { lastRank, phase, drawAtMs, pricedVersion } = queue;
  const values = [sale.saleId, entriesJson(sale, entries), lastRank, phase, drawAtMs, pricedVersion, validUntilMs];
  const sentAtMs = performance.now();
  try {
    const [added] = await database.query<{ shift: number | null; waitedMs: number }>({
      name: 'newcomers-add',
      text: addSql,
      values,
    });
    if (!added) return null;
    lockedSeconds.inc(Math.max(0, performance.now() - sentAtMs - added.waitedMs) / 1_000);
    return added.shift;
  } catch (error) {
    // Another instance has just given one of them a place. Skipping only that person would leave a gap in the ranks.
    if (sqlState(error) === uniqueViolation) return null;
    throw error;
  }
}

/**
 * Each step reads the one before it, which fixes their order. The rows are parsed before the lock is taken. Places go in before entries,
 * so that Postgres logs a conflict with a pseudonym, not with an email address.
 */
const addSql = `
WITH entry AS MATERIALIZED (SELECT * FROM ${entryRowsSql}),
batch AS MATERIALIZED (SELECT count(*) AS size, count(*) FILTER (WHERE rank IS NULL) AS in_draw FROM entry),
locked AS MATERIALIZED (SELECT * FROM batch, LATERAL (${lockQueueSql} WHERE size > 0) AS queue),
counted AS (
  UPDATE queue q SET version = q.version + 1, last_rank = q.last_rank + size, joined = q.joined + in_draw FROM locked
  WHERE q.sale_id = $1 AND (locked.phase, "drawAtMs", "pricedVersion") = ($4, $5, $6)
    AND "nowMs" < $7 AND "lastRank" + size <= ${queueEntriesMax}
  RETURNING q.last_rank - $3 AS shift),
placed AS (
  INSERT INTO queue_place (sale_id, pseudonym, in_draw, rank, number)
  SELECT $1, pseudonym, rank IS NULL, rank + shift, rank + shift FROM counted, entry RETURNING 1),
entered AS (${insertEntriesSql('rank + shift')} FROM counted, entry WHERE (SELECT count(*) FROM placed) > 0)
SELECT (SELECT shift FROM counted), ("nowMs" - extract(epoch FROM now()) * 1000)::float8 AS "waitedMs" FROM locked`;

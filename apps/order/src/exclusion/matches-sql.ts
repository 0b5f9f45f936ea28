import { personKeySql } from '@floodgate/contracts';
import { texts, type Database } from '@floodgate/platform';
import { entrantOfSql, isAtDomainsSql } from '../purchase/gate/excluded-sql.js';
import type { QueueSale } from '../queue/state/queue-sales.js';
import type { Target } from './target.js';
import { isWaitingSql } from '../purchase/gate/queue-entry-sql.js';

/** Long enough to read the largest list. */
export const scanMs = 25_000;

const entriesSql = `(SELECT account_id, mail_domain FROM queue_entry WHERE sale_id = $1 AND rid IS NULL
  UNION ALL SELECT account_id, mail_domain FROM raffle_entry WHERE sale_id = $1 AND rid IS NULL) AS e`;

const matchesSql = `CASE WHEN $2::text IS NULL THEN ${personKeySql('e.account_id')} = ANY ($3::text[])
  ELSE ${isAtDomainsSql('e', 'SELECT $2::text AS domain')} END`;

const byKeySql = `SELECT count(*) AS entries FROM (SELECT $1::text AS sale_id, unnest($2::text[]) AS key OFFSET 0) AS n
  WHERE (SELECT true FROM queue_entry WHERE ${isWaitingSql('n.sale_id', 'n.key')})
    OR (SELECT rid IS NULL FROM raffle_entry WHERE mailbox = n.key AND sale_id || '' = n.sale_id)`;

export const isUnpaidSql = `o.state IN ('PENDING', 'STUCK')`;

const previewSql = `SELECT * FROM
  (SELECT count(*) FILTER (WHERE ${matchesSql}) AS entries, count(*) AS "totalEntries" FROM ${entriesSql}) AS waiting,
  (SELECT count(*) AS orders, count(*) FILTER (WHERE ${isUnpaidSql}) AS "unpaidOrders" FROM orders o, LATERAL ${entrantOfSql('o')} AS e
   WHERE o.sale_id = $1 AND o.state NOT IN ('CLOSED', 'REFUNDING') AND ${matchesSql}) AS ordered`;

interface Matches {
  entries: number;
  totalEntries: number;
  orders: number;
  unpaidOrders: number;
}

/** The target's keys, if the sale's indexes can find their entries. A risk system may exclude accounts many times a minute. */
export const indexedKeysOf = ({ personRule }: QueueSale, { domain, accountIds }: Target): string[] | null =>
  domain === null && personRule === 'mailbox' ? accountIds : null;

/** Reads the whole list, so don't call it under a lock. */
export async function countMatches(database: Database, saleId: string, target: Target): Promise<Matches> {
  const values = [saleId, target.domain, texts(target.accountIds)];
  return (await database.transaction((tx) => tx.queryLong<Matches>(previewSql, values, scanMs)))[0]!;
}

/** The target's entries that have no order. @param sale null for a draft */
export async function countEntries(database: Database, sale: QueueSale | null, target: Target): Promise<number> {
  if (!sale) return 0;
  const keys = indexedKeysOf(sale, target);
  if (!keys) return (await countMatches(database, sale.saleId, target)).entries;
  return (await database.query<{ entries: number }>(byKeySql, [sale.saleId, texts(keys)]))[0]!.entries;
}

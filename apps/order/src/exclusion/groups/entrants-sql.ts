import { texts, type Database } from '@floodgate/platform';
import { isAtDomainsSql, isExcludedSql, mailDomainSql } from '../../purchase/gate/excluded-sql.js';
import { entrantKeySql } from '../../purchase/gate/queue-entry-sql.js';
import { scanMs } from '../matches-sql.js';

/** Fewer entrants than this could be one family. */
export const groupSizeMin = 5;
/** As many as one exclusion can list. */
const accountsMax = 1_000;

/** Winners are included, so the counts say nothing about ranks. Someone who rejoins a queue has several rows. */
const entrantsSql = `(
  (SELECT DISTINCT ON (${entrantKeySql}) account_id, mail_domain, network FROM queue_entry WHERE sale_id = $1
   ORDER BY ${entrantKeySql}, entry_id)
  UNION ALL SELECT account_id, mail_domain, network FROM raffle_entry
  WHERE sale_id = $1 AND coalesce(out_reason, '') NOT IN ('withdrawn', 'erased')) AS e`;

const talliesSql = `
  SELECT CASE WHEN grouping(host) = 0 THEN 'domain' ELSE 'network' END AS kind, coalesce(host, network) AS name,
    count(*) AS entrants, count(*) FILTER (WHERE is_excluded) AS excluded
  FROM (SELECT ${mailDomainSql('e')} AS host, network, ${isExcludedSql('e', '$1')} AS is_excluded FROM ${entrantsSql} OFFSET 0) AS entrant
  GROUP BY GROUPING SETS (host, network) HAVING grouping(host) = 0 OR count(*) >= ${groupSizeMin}`;

const accountsSql = `
  WITH member AS (SELECT * FROM ${entrantsSql} WHERE network = $2 OR ${isAtDomainsSql('e', 'SELECT $3::text AS domain')})
  SELECT count(*) AS entrants,
    ARRAY(SELECT account_id FROM member e WHERE NOT ${isExcludedSql('e', '$1')} ORDER BY 1 LIMIT ${accountsMax}) AS "accountIds"
  FROM member`;

/** Sorting by the primary keys lets Postgres stop at the limit, instead of first building a bitmap of all entries. */
const sizesSql = `
  SELECT s.sale_id AS "saleId",
    (SELECT count(*) FROM (SELECT FROM queue_entry WHERE sale_id = s.sale_id ORDER BY entry_id LIMIT $2) AS queued)
      + (SELECT count(*) FROM (SELECT FROM raffle_entry WHERE sale_id = s.sale_id ORDER BY pseudonym LIMIT $2) AS entered) AS entries,
    (SELECT count(applied_at) + count(undone_at) FROM exclusion WHERE sale_id = s.sale_id) AS "exclusionChanges"
  FROM unnest($1::text[]) AS s (sale_id)`;

/** Every entrant is in exactly one `domain` tally, named after the full host. The name is null where it is unknown. */
export interface Tally {
  kind: 'domain' | 'network';
  name: string | null;
  entrants: number;
  excluded: number;
}

export interface SaleSize {
  saleId: string;
  entries: number;
  exclusionChanges: number;
}

/** Stops counting a sale's entries at `entriesMax`. */
export const readSizes = (database: Database, saleIds: readonly string[], entriesMax: number): Promise<SaleSize[]> =>
  database.query<SaleSize>(sizesSql, [texts(saleIds), entriesMax]);

export const readTallies = (database: Database, saleId: string): Promise<Tally[]> =>
  database.transaction((tx) => tx.queryLong<Tally>(talliesSql, [saleId], scanMs));

/** The accounts of a network or domain that aren't excluded, alphabetically. Empty if it is too small to be a group. */
export async function readAccounts(
  database: Database,
  saleId: string,
  kind: Tally['kind'],
  name: string,
): Promise<string[]> {
  const values = kind === 'network' ? [saleId, name, null] : [saleId, null, name];
  const [group] = await database.transaction((tx) =>
    tx.queryLong<{ entrants: number; accountIds: string[] }>(accountsSql, values, scanMs),
  );
  return group!.entrants >= groupSizeMin ? group!.accountIds : [];
}

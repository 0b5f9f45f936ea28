import { personKeySql } from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import { accountHasWonSql, isWaitingSql } from './queue-entry-sql.js';

/* An `entrant` is the alias of a row with `account_id` and `mail_domain`. All other parameters are SQL expressions. */

export const isInForceSql = (exclusion: string): string => `${exclusion}.state IN ('active', 'undo-pending')`;

/** In force for long enough that the gateways have heard of it. In a sale without a queue, only they enforce it. */
export const holdsEverywhereSql = (exclusion: string): string =>
  `(${isInForceSql(exclusion)} AND ${exclusion}.applied_at < clock_timestamp() - interval '2 seconds')`;

const inForce = (saleId: string): string => `exclusion rule WHERE rule.sale_id = ${saleId} AND ${isInForceSql('rule')}`;

export const hasExclusionsSql = (saleId: string): string => `EXISTS (SELECT FROM ${inForce(saleId)})`;

/** `mailDomainOf` the account ID, or else the domain from its token. */
export const mailDomainSql = (entrant: string): string =>
  `(CASE WHEN strpos(${entrant}.account_id, '@') > 0 THEN lower(split_part(${entrant}.account_id, '@', -1) COLLATE "C")
    ELSE ${entrant}.mail_domain END)`;

/** Includes subdomains. @param domains a query with the column `domain` */
export const isAtDomainsSql = (entrant: string, domains: string): string =>
  `('.' || ${mailDomainSql(entrant)} LIKE ANY (ARRAY(SELECT '%.' || domain FROM (${domains}) AS domains))) IS TRUE`;

/** A person's key is slow to compute, so that only happens in sales with excluded accounts. */
export const isExcludedSql = (entrant: string, saleId: string): string =>
  `(${isAtDomainsSql(entrant, `SELECT domain FROM ${inForce(saleId)} AND domain IS NOT NULL`)}
    OR EXISTS (SELECT FROM ${inForce(saleId)} AND domain IS NULL) AND EXISTS (
      SELECT FROM excluded_account listed WHERE listed.person = ${personKeySql(`${entrant}.account_id`)} AND listed.sale_id = ${saleId}
        AND (SELECT ${isInForceSql('rule')} FROM exclusion rule WHERE rule.exclusion_id = listed.exclusion_id) OFFSET 0))`;

/** A lateral subquery that turns a row with `sale_id` and `account_id`, such as an order, into an entrant. Each look-up has an index. */
export const entrantOfSql = (row: string): string => `(
  SELECT ${row}.account_id, CASE WHEN strpos(${row}.account_id, '@') = 0 THEN coalesce(
    (SELECT mail_domain FROM queue_entry
     WHERE ${isWaitingSql(`${row}.sale_id`, `${row}.account_id`)}),
    (SELECT max(mail_domain) FROM queue_entry
     WHERE ${accountHasWonSql(`${row}.sale_id`, `${row}.account_id`)}),
    (SELECT mail_domain FROM raffle_entry WHERE mailbox = ${row}.account_id AND sale_id || '' = ${row}.sale_id)) END AS mail_domain
  OFFSET 0)`;

/** Those of the accounts that are excluded from the sale. */
export async function excludedAmong(
  from: Database | Transaction,
  saleId: string,
  accountIds: readonly string[],
): Promise<string[]> {
  const rows = await from.query<{ accountId: string }>(
    `SELECT e.account_id AS "accountId" FROM (SELECT $1::text AS sale_id, unnest($2::text[]) AS account_id OFFSET 0) AS buyer,
       LATERAL ${entrantOfSql('buyer')} AS e WHERE ${isExcludedSql('e', '$1')}`,
    [saleId, texts(accountIds)],
  );
  return rows.map(({ accountId }) => accountId);
}

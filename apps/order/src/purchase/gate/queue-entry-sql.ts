import { letterCaseKeySql } from '@floodgate/contracts';

/*
 * Conditions on `queue_entry`, whose parameters are SQL expressions. None of them compares `sale_id` itself, so Postgres can't prefer the
 * primary key to the index that is meant. See docs/understand/architecture.md#planner-hints.
 */

/** The same for all of one person's entries. */
export const entrantKeySql = `coalesce(person, ${letterCaseKeySql('account_id')})`;

/** The waiting entry of the person with this key, through `queue_entry_of_key`. */
export const isWaitingSql = (saleId: string, key: string): string =>
  `sale_id || ' ' || ${entrantKeySql} = ${saleId} || ' ' || ${key} AND rid IS NULL`;

/** The entries that have won, through `queue_entry_with_order`. */
export const hasWonSql = (saleId: string): string => `sale_id || '' = ${saleId} AND rid IS NOT NULL`;

/** @param key the `letterCaseKey` of an account */
export const accountHasWonSql = (saleId: string, key: string): string =>
  `${hasWonSql(saleId)} AND ${letterCaseKeySql('account_id')} = ${key}`;

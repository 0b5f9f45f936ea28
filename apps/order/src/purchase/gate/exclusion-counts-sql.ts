import type { Schema } from '@floodgate/contracts';
import type { Database } from '@floodgate/platform';

export type ExclusionCounts = Schema<'ExclusionCounts'>;

/** The entries that an exclusion has affected, including the wins that it took back. */
export const coveredEntriesSql = 'entries + cardinality(cancelled_rids)';

/** The public counts of the sale `$1`, or null if it never had an exclusion. Undone ones count, because they may have decided a winner. */
export const exclusionCountsSql = `(
  SELECT json_build_object('total', count(*), 'afterDraw', count(*) FILTER (WHERE is_late),
    'entriesAfterDraw', coalesce(sum(entries) FILTER (WHERE is_late), 0))
  FROM (SELECT ${coveredEntriesSql} AS entries, applied_after_draw OR undone_after_draw AS is_late FROM exclusion
    WHERE sale_id = $1 AND applied_at IS NOT NULL) AS applied
  HAVING count(*) > 0)`;

export async function countExclusions(database: Database, saleId: string): Promise<ExclusionCounts | null> {
  const sql = `SELECT ${exclusionCountsSql} AS counts`;
  return (await database.query<{ counts: ExclusionCounts | null }>(sql, [saleId]))[0]!.counts;
}

import { numbers, texts, type Transaction } from '@floodgate/platform';
import { hasExclusionsSql, isExcludedSql } from '../purchase/gate/excluded-sql.js';
import { isBlockedSql, waitsSql } from './standing-sql.js';

/* Both functions need the raffle's lock. */

/** Per item. It must be at least the number of winners in one transaction. */
const entriesAtOnce = 1_000;
const readmitMs = 25_000;

/** Takes out the next excluded entries whose turn has come, so they are read only once. If there were any, more may follow. */
export async function passOverExcluded(
  tx: Transaction,
  saleId: string,
  units: ReadonlyMap<string, number>,
): Promise<boolean> {
  const passed = await tx.query(
    `UPDATE raffle_entry SET out_reason = 'excluded', out_at = clock_ms() WHERE ctid = ANY (ARRAY(
       SELECT turn.ctid FROM (SELECT $1::text AS sale_id, * FROM unnest($2::text[], $3::int[]) AS m (item_id, units)
           WHERE ${hasExclusionsSql('$1')} OFFSET 0) AS free,
         LATERAL (SELECT next.*, count(*) FILTER (WHERE NOT is_excluded) OVER (ORDER BY number) AS winners FROM (
           SELECT e.ctid, e.number, ${isExcludedSql('e', '$1')} AS is_excluded FROM raffle_entry e
           WHERE e.sale_id = free.sale_id AND e.item_id = free.item_id AND ${waitsSql('e')} AND NOT ${isBlockedSql('e')}
           ORDER BY e.number LIMIT ${entriesAtOnce}) AS next) AS turn
       WHERE turn.is_excluded AND turn.winners < free.units LIMIT ${5 * entriesAtOnce})) RETURNING 1`,
    [saleId, texts([...units.keys()]), numbers([...units.values()])],
  );
  return passed.length > 0;
}

/** After an undo, brings entries back unless they were erased, or a higher number has already won their item. */
export async function readmitEntries(tx: Transaction, saleId: string): Promise<void> {
  await tx.queryLong(
    `UPDATE raffle_entry SET out_reason = NULL, out_at = NULL WHERE ctid = ANY (ARRAY(
       SELECT back.ctid FROM raffle_item i, LATERAL (
         SELECT e.ctid FROM raffle_entry e
         WHERE e.sale_id = i.sale_id AND e.item_id = i.item_id AND e.out_reason = 'excluded' AND e.mailbox IS NOT NULL
           AND e.number > (SELECT coalesce(max(number), 0) FROM raffle_entry
             WHERE sale_id = i.sale_id AND item_id = i.item_id AND rid IS NOT NULL)
           AND NOT ${isExcludedSql('e', '$1')} OFFSET 0) AS back
       WHERE i.sale_id = $1))`,
    [saleId],
    readmitMs,
  );
}

import type { SalePurgeView } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';

export interface PurgeRow {
  saleId: string;
  entries: number;
  head: string;
  purgedAt: Date;
  isDone: boolean;
}

export const purgeColumns = `sale_id AS "saleId", entries, head, purged_at AS "purgedAt", done_at IS NOT NULL AS "isDone"`;

/** Null: the sale's records are not deleted, and their deletion has not begun. */
export async function findPurge(tx: Transaction, saleId: string): Promise<SalePurgeView | null> {
  const [row] = await tx.query<PurgeRow>(`SELECT ${purgeColumns} FROM sale_purge WHERE sale_id = $1`, [saleId]);
  return row ? purgeViewOf(row) : null;
}

export const purgeViewOf = ({ saleId, entries, head, purgedAt, isDone }: PurgeRow): SalePurgeView => ({
  saleId,
  state: isDone ? 'purged' : 'purging',
  purgedAt: purgedAt.toISOString(),
  chain: { entries, head },
});

import { texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { isExcludedSql } from '../../purchase/gate/excluded-sql.js';
import { SaleTurns } from '../../purchase/gate/sale-turns.js';
import { entryColumns } from '../state/entry-sql.js';
import { lockQueue } from '../state/queue-row.js';
import { readCopiedSale, type QueueSale } from '../state/queue-sales.js';
import { EditReview, type ReviewedEntry } from './edit-review.js';
import { isWaitingSql } from '../../purchase/gate/queue-entry-sql.js';

/** Nobody can join during a page, which takes about a tenth of a second. */
const entriesAtOnce = 1_000;

/**
 * Marks excluded entries, so that the dispatcher never reads them and they don't count towards anyone's position. A long queue is
 * marked page by page. After an undo it allocates nothing in between, or entries that are still marked would be passed over.
 */
@Injectable()
export class ExclusionMarks {
  constructor(
    private readonly turns: SaleTurns,
    private readonly edits: EditReview,
  ) {}

  /** Call it under the queue's lock after a change. @param keys the only people affected, if they are known */
  async refresh(tx: Transaction, sale: QueueSale, keys: readonly string[] | null, isUndo: boolean): Promise<void> {
    if (!keys && isUndo) await tx.query('UPDATE queue SET is_readmitting = true WHERE sale_id = $1', [sale.saleId]);
    if (!keys) return this.markPage(tx, sale, 0);
    await this.review(tx, sale, await tx.query<ReviewedEntry>(markPeopleSql, [sale.saleId, texts(keys)]));
    await tx.query('UPDATE queue SET version = version + 1 WHERE sale_id = $1', [sale.saleId]);
  }

  markNextPage(sale: QueueSale): Promise<void> {
    return this.turns.transaction(sale.saleId, async (tx) => {
      const after = (await lockQueue(tx, sale.saleId))?.exclusionsMarkedTo ?? null;
      if (after !== null) await this.markPage(tx, sale, after);
    });
  }

  private async markPage(tx: Transaction, sale: QueueSale, after: number): Promise<void> {
    // See `Database.page`.
    await tx.query('SET LOCAL enable_bitmapscan = off');
    await this.review(tx, sale, await tx.query<ReviewedEntry>(markPageSql, [sale.saleId, after]));
    await tx.query(advanceSql, [sale.saleId, after]);
  }

  /** The sale may have been edited while these entries were excluded. */
  private async review(tx: Transaction, sale: QueueSale, readmitted: readonly ReviewedEntry[]): Promise<void> {
    if (readmitted.length > 0) await this.edits.review(tx, (await readCopiedSale(tx, sale.saleId)) ?? sale, readmitted);
  }
}

/** Flips the wrong marks among the entries `e`, and returns the readmitted entries. */
const markSql = (entries: string): string => `
WITH flipped AS (
  UPDATE queue_entry SET skip_reason = nullif('excluded', skip_reason), since = nextval('queue_clock') WHERE ctid = ANY (ARRAY(
    SELECT e.ctid FROM ${entries}
    WHERE e.rid IS NULL AND e.pseudonym IS NOT NULL AND ${isExcludedSql('e', '$1')} <> (e.skip_reason IS NOT DISTINCT FROM 'excluded')))
  RETURNING *)
SELECT ${entryColumns}, w.told FROM flipped w WHERE w.skip_reason IS NULL`;

const markPeopleSql = markSql(`(SELECT $1::text AS sale_id, unnest($2::text[]) AS key OFFSET 0) AS n, LATERAL (
  SELECT ctid, * FROM queue_entry
  WHERE ${isWaitingSql('n.sale_id', 'n.key')} OFFSET 0) AS e`);

const restSql = 'FROM queue_entry WHERE sale_id = $1 AND entry_id > $2 ORDER BY entry_id';
const markPageSql = markSql(`(SELECT ctid, * ${restSql} LIMIT ${entriesAtOnce}) AS e`);
const advanceSql = `UPDATE queue SET version = version + 1, exclusions_marked_to = page.last,
    is_readmitting = is_readmitting AND page.last IS NOT NULL
  FROM (SELECT (SELECT entry_id ${restSql} OFFSET ${entriesAtOnce - 1} LIMIT 1) AS last OFFSET 0) AS page WHERE sale_id = $1`;

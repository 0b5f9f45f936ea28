import { isRehearsalSql, type PurgeHindrance, type SalePurgeView } from '@floodgate/contracts';
import { Database, leaseSql, Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { purgeColumns, purgeViewOf, type PurgeRow } from '../../stock/sale/sale-purge.js';

/** What still changes the records of a sale. Null: nothing. */
type UnderWay = Exclude<PurgeHindrance, 'other-export'> | null;

/** After this time another instance may continue, or a purge that had to wait is tried again. */
const leaseSeconds = 15;

/** Records which sales were purged. These rows are kept, except those of rehearsals. */
@Injectable()
export class PurgeStore {
  constructor(
    private readonly database: Database,
    private readonly outbox: Outbox,
  ) {}

  async underWay(tx: Transaction, saleId: string): Promise<UnderWay> {
    const [row] = await tx.query<{ underWay: UnderWay }>(
      `SELECT CASE
         WHEN NOT EXISTS (SELECT FROM sale_archive WHERE sale_id = $1 AND removed_at IS NOT NULL) THEN 'in-redis'
         WHEN EXISTS (SELECT FROM orders WHERE sale_id = $1 AND state IN ('PENDING', 'CLOSING', 'STUCK')) THEN 'order-open'
         WHEN EXISTS (SELECT FROM payment WHERE sale_id = $1 AND state IN ('STARTING', 'OPEN')) THEN 'payment-open'
         WHEN EXISTS (SELECT FROM orders WHERE sale_id = $1 AND state = 'REFUNDING')
           OR EXISTS (SELECT FROM refund WHERE sale_id = $1 AND state = 'WAITING')
           OR EXISTS (SELECT FROM reacquisition WHERE sale_id = $1 AND state = 'WAITING') THEN 'refund-under-way'
         WHEN EXISTS (SELECT FROM dead_letter WHERE sale_id = $1 AND state = 'waiting') THEN 'dead-letter-waiting'
         WHEN EXISTS (SELECT FROM code_claim WHERE sale_id = $1 AND state = 'WAITING') THEN 'codes-missing'
       END AS "underWay"`,
      [saleId],
    );
    return row!.underWay;
  }

  /** Records that the rows of the sale are to be deleted, and notifies the other services that have rows of it. */
  async add(tx: Transaction, saleId: string, { entries, head }: SalePurgeView['chain']): Promise<SalePurgeView> {
    const [row] = await tx.query<PurgeRow>(
      `INSERT INTO sale_purge (sale_id, entries, head) VALUES ($1, $2, $3) RETURNING ${purgeColumns}`,
      [saleId, entries, head],
    );
    await this.outbox.add(tx, 'sale.purged', [{ saleId, atMs: row!.purgedAt.getTime() }]);
    return purgeViewOf(row!);
  }

  /**
   * Adds the rehearsals that have left Redis. Their records prove nothing, so they need no export. Their rows in this
   * table are kept for an hour, so that no late message creates the sale again.
   */
  async addRehearsals(): Promise<void> {
    await this.database.query(
      `INSERT INTO sale_purge (sale_id, entries, head) SELECT sale_id, 0, '' FROM sale_archive
       WHERE ${isRehearsalSql('sale_id')} AND removed_at IS NOT NULL ON CONFLICT DO NOTHING`,
    );
    await this.database.query(
      `DELETE FROM sale_purge WHERE ${isRehearsalSql('sale_id')} AND done_at < clock_timestamp() - interval '1 hour'`,
    );
  }

  /** The next sale with rows to delete, once its keys have left Redis. No other instance gets it for some seconds. */
  async takeDue(): Promise<string | null> {
    const [row] = await this.database.query<{ saleId: string }>({
      name: 'purge-take-due',
      text: leaseSql({
        table: 'sale_purge',
        key: ['sale_id'],
        due: `done_at IS NULL AND next_attempt_at <= clock_timestamp()
          AND NOT EXISTS (SELECT FROM sale_archive a WHERE a.sale_id = t.sale_id AND a.removed_at IS NULL)`,
        orderBy: 'next_attempt_at',
        limit: '1',
        set: `next_attempt_at = clock_timestamp() + make_interval(secs => ${leaseSeconds})`,
        returning: 't.sale_id AS "saleId"',
      }),
      values: [],
    });
    return row?.saleId ?? null;
  }

  async noteDone(saleId: string): Promise<void> {
    await this.database.query('UPDATE sale_purge SET done_at = clock_timestamp() WHERE sale_id = $1', [saleId]);
  }
}

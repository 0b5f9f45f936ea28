import { Database, Job, Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { unlessLocked } from '../../stock/ledger/lane-lock.js';
import { lockAllLanes } from '../../stock/ledger/lane-stock.js';
import { pendingGrantsSql } from '../reconcile/pending-grants-sql.js';

const salesMax = 50;

/** The sale `s` has closed, its last reservations have arrived, and its queue has ended. */
const isOverSql = `s.stock_freed AND (s.state IN ('ENDED', 'WITHDRAWN') OR s.closes_at_ms <= extract(epoch FROM clock_timestamp()) * 1000)
  AND NOT EXISTS (SELECT FROM queue WHERE sale_id = s.sale_id AND phase <> 'over' AND closed_at IS NULL OFFSET 0)`;

/** Money that arrives for an expired order buys its units again, until the sale is archived. */
const awaitsLatePaymentsSql = `s.late_payment = 'reacquire' AND s.state <> 'WITHDRAWN' AND s.archived_at IS NULL
  AND EXISTS (SELECT FROM orders WHERE sale_id = s.sale_id AND paid_at IS NULL AND pay_by IS NOT NULL OFFSET 0)`;

/** Decides when a sale can no longer sell, and publishes that. */
@Injectable()
export class SellingEnd {
  constructor(
    private readonly database: Database,
    private readonly outbox: Outbox,
  ) {}

  @Job({ name: 'selling-end', everyMs: 1_000, watches: ['sale', 'queue'] })
  async run(stopping: AbortSignal): Promise<void> {
    const due = await this.database.query<{ saleId: string; lanes: number }>({
      name: 'selling-end-due',
      text: `SELECT sale_id AS "saleId", lanes FROM sale s
       WHERE selling_ended_at_ms IS NULL AND ${isOverSql} AND NOT (${awaitsLatePaymentsSql}) ORDER BY closes_at_ms LIMIT $1`,
      values: [salesMax],
    });
    for (const sale of due) {
      if (stopping.aborted) return;
      await unlessLocked(this.database.transaction((tx) => this.end(tx, sale)));
    }
  }

  /** Ends the selling without waiting for late payments, which are refunded from now on. Returns false if the sale still sells. */
  handOver(sale: { saleId: string; lanes: number }): Promise<boolean> {
    return this.database.transaction(async (tx) => {
      if (!(await this.end(tx, sale))) return false;
      await tx.query('UPDATE sale SET stock_handed_over = true WHERE sale_id = $1', [sale.saleId]);
      return true;
    });
  }

  /** Grants and late payments are recorded under the lock of a lane, so none can slip past the check. */
  private async end(tx: Transaction, { saleId, lanes }: { saleId: string; lanes: number }): Promise<boolean> {
    await lockAllLanes(tx, { saleId, lanes });
    const settled = await tx.query(
      `SELECT FROM sale s WHERE sale_id = $1 AND ${isOverSql} AND ${pendingGrantsSql} = 0
         AND NOT EXISTS (SELECT FROM reacquisition WHERE sale_id = $1 AND state = 'WAITING')`,
      [saleId],
    );
    if (settled.length === 0) return false;
    const ended = await tx.query<{ saleId: string; atMs: number }>(
      `UPDATE sale SET selling_ended_at_ms = extract(epoch FROM clock_timestamp()) * 1000
       WHERE sale_id = $1 AND selling_ended_at_ms IS NULL RETURNING sale_id AS "saleId", selling_ended_at_ms AS "atMs"`,
      [saleId],
    );
    if (ended.length > 0) await this.outbox.add(tx, 'sale.selling-ended', ended);
    return true;
  }
}

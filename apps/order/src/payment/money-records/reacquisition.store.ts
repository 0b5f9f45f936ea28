import { reacquiredId, type ItemQuantity } from '@floodgate/contracts';
import { Database, LeasedRows, stateIs, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { columnsOf } from '../../common/columns-of.js';

/** Late money and the new order that it should pay. The new order's content is read from the old order. */
export interface Reacquisition {
  paymentId: string;
  saleId: string;
  /** The order that was closed. */
  rid: string;
  newRid: string;
  lane: number;
  accountId: string;
  ipHash: string;
  number: number;
  items: ItemQuantity[];
  reservedAt: Date;
  /** The provider has not refunded the money. */
  captured: boolean;
  attempts: number;
  /** How long the money has been waiting. */
  ageSeconds: number;
}

const columns = `t.payment_id AS "paymentId", t.sale_id AS "saleId", t.rid, t.new_rid AS "newRid", o.lane, o.account_id AS "accountId", o.ip_hash AS "ipHash",
  o.number::float8 AS number, o.items, o.reserved_at AS "reservedAt", p.state = 'CAPTURED' AS captured, extract(epoch FROM clock_timestamp() - t.created_at)::float8 AS "ageSeconds"`;

/** The late payments whose units are reserved again: one row each, which also keeps the outcome. */
@Injectable()
export class ReacquisitionStore {
  readonly waiting = new LeasedRows<Reacquisition>(this.database, {
    name: 'reacquire',
    table: 'reacquisition',
    keepsFinished: true,
    key: { paymentId: 'payment_id' },
    columns,
    joins: 'JOIN payment p USING (payment_id) JOIN orders o ON o.sale_id = p.sale_id AND o.rid = p.rid',
    batchMax: 16,
    backOff: { firstSeconds: 0.5, maxSeconds: 30 },
    failure: 'late money could not be settled yet',
    gauges: {
      waiting: ['floodgate_late_payments_waiting', 'Late payments whose units are being reserved again.'],
      oldestSeconds: ['floodgate_late_payment_oldest_seconds', 'Age of the oldest waiting late payment.'],
    },
  });

  constructor(private readonly database: Database) {}

  /**
   * Records that units are to be reserved again for these payments. Call it in the transaction that records the
   * capture. A repeated call adds no second row.
   */
  async decide(
    tx: Transaction,
    saleId: string,
    payments: readonly { paymentId: string; rid: string }[],
  ): Promise<void> {
    if (payments.length === 0) return;
    const rows = await tx.query<{ rid: string; accountId: string; secret: string }>(
      `SELECT o.rid, o.account_id AS "accountId", s.rid_secret AS secret FROM orders o JOIN sale s USING (sale_id)
       WHERE o.sale_id = $1 AND o.rid = ANY($2)`,
      [saleId, ...columnsOf(payments, 'rid')],
    );
    const newRids = new Map(
      rows.map(({ rid, accountId, secret }) => [rid, reacquiredId(saleId, secret, accountId, rid)]),
    );
    const late = payments.map(({ paymentId, rid }) => ({ paymentId, rid, newRid: newRids.get(rid)! }));
    await tx.query(
      `INSERT INTO reacquisition (payment_id, sale_id, rid, new_rid, state)
       SELECT n.payment_id, $1, n.rid, n.new_rid, 'WAITING'
       FROM unnest($2::text[], $3::text[], $4::text[]) AS n (payment_id, rid, new_rid) ON CONFLICT DO NOTHING`,
      [saleId, ...columnsOf(late, 'paymentId', 'rid', 'newRid')],
    );
  }

  /** Locks the row until the transaction ends. */
  async isWaiting(tx: Transaction, paymentId: string): Promise<boolean> {
    const sql = `SELECT FROM reacquisition WHERE payment_id = $1 AND ${stateIs('state', 'WAITING')} FOR UPDATE`;
    return (await tx.query(sql, [paymentId])).length > 0;
  }

  /**
   * Finishes the row, once. False: another instance has finished it. `reason`: why the money is refunded, or null if it
   * paid the new order.
   */
  async finish(tx: Transaction, paymentId: string, reason: string | null): Promise<boolean> {
    const rows = await tx.query(
      `UPDATE reacquisition SET state = CASE WHEN $2::text IS NULL THEN 'REACQUIRED' ELSE 'REFUNDED' END, reason = $2,
         updated_at = clock_timestamp()
       WHERE payment_id = $1 AND ${stateIs('state', 'WAITING')} RETURNING payment_id`,
      [paymentId, reason],
    );
    return rows.length > 0;
  }
}

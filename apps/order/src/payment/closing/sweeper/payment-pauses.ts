import { stateIs, type Database, type Transaction } from '@floodgate/platform';

/** Shorter pauses change no order. One instance that has lost the broker begins such pauses all the time, and the others end them. */
const pauseMinSeconds = 5;
const ordersMax = 2_000;

/**
 * Stops the time to pay while buyers cannot reach the order service, because it has neither the broker nor the way by HTTP. Pauses are
 * stored, so that each counts once, whichever instances restart.
 */
export class PaymentPauses {
  constructor(private readonly database: Database) {}

  /** Begins a pause, unless there is one. */
  async begin(): Promise<void> {
    await this.database.query('INSERT INTO payment_pause (began_at) VALUES (clock_ms()) ON CONFLICT DO NOTHING');
  }

  /** Ends the pause, and gives its time back to the unpaid orders. No order may be closed as overdue before this resolves. */
  async end(): Promise<void> {
    const pauses = await this.database.query({ name: 'payment-pauses', text: 'SELECT FROM payment_pause' });
    if (pauses.length === 0) return;
    await this.database.query('UPDATE payment_pause SET ended_at = clock_ms() WHERE ended_at IS NULL');
    while (await this.database.transaction((tx) => this.giveBack(tx)));
  }

  /** Extends some orders by the oldest pause. @returns whether there may be more to do */
  private async giveBack(tx: Transaction): Promise<boolean> {
    const [pause] = await tx.query<{ beganAt: Date; endedAt: Date }>(
      `SELECT began_at AS "beganAt", ended_at AS "endedAt" FROM payment_pause WHERE ended_at IS NOT NULL
       ORDER BY began_at LIMIT 1 FOR UPDATE`,
    );
    if (!pause) return false;
    const { beganAt, endedAt } = pause;
    // `updated_at` tells which orders have got this pause already. The version stays, because the state does.
    const extended =
      endedAt.getTime() - beganAt.getTime() < pauseMinSeconds * 1_000
        ? []
        : await tx.query(
            `UPDATE orders o SET pay_by = o.pay_by + ($2::timestamptz - greatest($1::timestamptz, o.created_at)),
               updated_at = greatest(clock_ms(), $2)
             FROM (
               SELECT sale_id, rid FROM orders WHERE state = 'PENDING' AND pay_by > $1 AND updated_at < $2
               ORDER BY pay_by LIMIT ${ordersMax} FOR UPDATE
             ) AS due WHERE o.sale_id = due.sale_id AND o.rid = due.rid AND ${stateIs('o.state', 'PENDING')} RETURNING 1`,
            [beganAt, endedAt],
          );
    if (extended.length < ordersMax) await tx.query('DELETE FROM payment_pause WHERE began_at = $1', [beganAt]);
    return true;
  }
}

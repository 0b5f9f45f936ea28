import type { Dispute } from '@floodgate/payment-providers';
import { Database, numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { moneySql } from '../../purchase/money/payment-money.js';

/** Whether the buyer's bank has taken back the money that pays this order, and has yet to decide who keeps it. */
export async function hasOpenDispute(
  tx: Transaction,
  { saleId, rid }: { saleId: string; rid: string },
): Promise<boolean> {
  const rows = await tx.query(
    `SELECT FROM payment p JOIN dispute d USING (payment_id) WHERE p.sale_id = $1 AND p.rid = $2 AND p.pays AND d.state = 'open'`,
    [saleId, rid],
  );
  return rows.length > 0;
}

/** Our copy of the state of disputes at the providers. */
@Injectable()
export class DisputeStore {
  constructor(private readonly database: Database) {}

  /** The database's clock, which orders the readings of all instances. As text, because a Date would drop the microseconds. */
  async now(): Promise<string> {
    const [row] = await this.database.query<{ now: string }>('SELECT clock_timestamp()::text AS now');
    return row!.now;
  }

  /** Stores a reading, unless a later one is stored. Call it under the lane's lock. */
  async put(
    tx: Transaction,
    paymentId: string,
    { state, lostAmount }: Dispute,
    readAt: string,
  ): Promise<'changed' | 'same' | 'overtaken'> {
    const [row] = await tx.query<{ isChanged: boolean }>(
      `WITH earlier AS (SELECT state, lost_amount FROM dispute WHERE payment_id = $1)
       INSERT INTO dispute AS d (payment_id, state, lost_amount, read_at) VALUES ($1, $2, $3, $4::timestamptz)
       ON CONFLICT (payment_id) DO UPDATE SET state = excluded.state, lost_amount = excluded.lost_amount, read_at = excluded.read_at
         WHERE d.read_at < excluded.read_at
       RETURNING NOT EXISTS (SELECT FROM earlier e WHERE e.state = $2 AND coalesce(e.lost_amount, $3) = $3) AS "isChanged"`,
      [paymentId, state, lostAmount, readAt],
    );
    if (!row) return 'overtaken';
    return row.isChanged ? 'changed' : 'same';
  }

  /** The IDs of our payments whose stored dispute isn't the given one, or which have more chargebacks booked than it explains. */
  async differing(provider: string, disputes: ReadonlyMap<string, Dispute>): Promise<string[]> {
    if (disputes.size === 0) return [];
    const all = [...disputes.values()];
    const rows = await this.database.query<{ paymentId: string }>(
      `SELECT p.payment_id AS "paymentId" FROM unnest($2::text[], $3::text[], $4::bigint[]) AS n (payment_id, state, lost_amount)
       JOIN payment p ON p.payment_id = n.payment_id JOIN ${moneySql} LEFT JOIN dispute d ON d.payment_id = p.payment_id
       WHERE p.provider = $1 AND ((d.state, d.lost_amount) IS DISTINCT FROM (n.state, n.lost_amount)
         OR n.state <> 'open' AND m."chargedBack" > n.lost_amount)`,
      [
        provider,
        texts([...disputes.keys()]),
        texts(all.map(({ state }) => state)),
        numbers(all.map(({ lostAmount }) => lostAmount)),
      ],
    );
    return rows.map(({ paymentId }) => paymentId);
  }

  /** Claims the provider's next poll for this instance. False: an instance has claimed one within the last `intervalSeconds`. */
  async claimPoll(provider: string, intervalSeconds: number): Promise<boolean> {
    const rows = await this.database.query(
      `INSERT INTO dispute_poll AS t (provider, polled_at) VALUES ($1, clock_timestamp())
       ON CONFLICT (provider) DO UPDATE SET polled_at = excluded.polled_at
         WHERE t.polled_at <= excluded.polled_at - make_interval(secs => $2) RETURNING 1`,
      [provider, intervalSeconds],
    );
    return rows.length === 1;
  }
}

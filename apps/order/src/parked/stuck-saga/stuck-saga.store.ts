import type { View } from '@floodgate/contracts';
import { Database, isoTime, neverSql, packCursor, unpackCursor } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { refundIdSql } from '../../purchase/money/payment-money.js';

export const stuckKinds = [
  'closing',
  'refunding',
  'reacquiring',
  'parked',
] as const satisfies readonly View.StuckSagaView['kind'][];
export type StuckKind = (typeof stuckKinds)[number];

interface Row extends Omit<View.StuckSagaView, 'orderId' | 'refundId' | 'nextAttemptAt' | 'since'> {
  rid: string;
  refundId: string | null;
  nextAttemptAt: Date | null;
  since: Date;
}

/**
 * Every order that waits between two steps of its saga. One row per payment to refund or to reacquire units for, otherwise one per order.
 * Postgres can only hash or merge a full join, so it never compares each order with each refund, however few of them it expects.
 */
const stuckSql = `
  SELECT 'closing' AS kind, o.rid, o.sale_id, NULL AS payment_id, NULL AS refund_id, o.close_attempts AS attempts, o.next_attempt_at,
      o.close_error AS last_error, coalesce(o.closing_since, o.updated_at) AS since
    FROM orders o WHERE o.state = 'CLOSING'
  UNION ALL SELECT 'parked', o.rid, o.sale_id, NULL, NULL, coalesce(d.attempts, 0), d.close_at, d.last_error, o.updated_at
    FROM orders o LEFT JOIN LATERAL (
      SELECT attempts, close_at, last_error FROM dead_letter WHERE state = 'waiting' AND o.rid = ANY(reservation_ids)
      ORDER BY seq DESC LIMIT 1
    ) AS d ON true WHERE o.state = 'STUCK'
  UNION ALL SELECT 'refunding', rid, sale_id, r.payment_id, ${refundIdSql}, coalesce(r.attempts, 0),
      nullif(r.next_attempt_at, ${neverSql}), r.last_error, coalesce(r.failed_at, r.created_at, o.closing_since, o.updated_at)
    FROM (SELECT * FROM orders WHERE state = 'REFUNDING') AS o
    FULL JOIN (SELECT * FROM refund WHERE state = 'WAITING') AS r USING (sale_id, rid)
  UNION ALL SELECT 'reacquiring', r.rid, r.sale_id, r.payment_id, NULL, r.attempts, r.next_attempt_at, r.last_error, r.created_at
    FROM reacquisition r WHERE r.state = 'WAITING'`;

const positionSql = `date_trunc('milliseconds', since), rid, coalesce(refund_id, payment_id, '')`;

/** Sagas that are being compensated but not finished yet. */
@Injectable()
export class StuckSagaStore {
  constructor(private readonly database: Database) {}

  /** Oldest first; null if the cursor is invalid. */
  async page(limit: number, cursor: string | null): Promise<View.Page<View.StuckSagaView> | null> {
    const after = cursor === null ? [0, '', ''] : unpackCursor(cursor, 3);
    if (!after || typeof after[0] !== 'number') return null;
    const rows = await this.database.query<Row>(
      `SELECT kind, rid, sale_id AS "saleId", payment_id AS "paymentId", refund_id AS "refundId", o.state AS "orderState",
         o.reason, attempts, next_attempt_at AS "nextAttemptAt", last_error AS "lastError", date_trunc('milliseconds', since) AS since
       FROM (SELECT * FROM (${stuckSql}) AS stuck WHERE (${positionSql}) > (to_timestamp($1::float8 / 1000), $2, $3)
         ORDER BY ${positionSql} LIMIT $4) AS page,
         LATERAL (SELECT state, reason FROM orders WHERE sale_id = page.sale_id AND rid = page.rid OFFSET 0) AS o
       ORDER BY ${positionSql}`,
      [after[0], String(after[1]), String(after[2]), limit + 1],
    );
    const last = rows.length > limit ? rows[limit - 1] : undefined;
    return {
      items: rows.slice(0, limit).map(viewOf),
      nextCursor: last ? packCursor([last.since.getTime(), last.rid, last.refundId ?? last.paymentId ?? '']) : null,
    };
  }

  /**
   * Number and age of the oldest in seconds, by kind. Kinds without orders are left out, and so are refunds without a next
   * attempt: staff settle them, and they have a metric of their own.
   */
  async tally(): Promise<{ kind: StuckKind; count: number; oldestSeconds: number }[]> {
    return this.database.query({
      name: 'stuck-tally',
      text: `SELECT kind, count(*)::int AS count, greatest(0, extract(epoch FROM clock_timestamp() - min(since)))::float8 AS "oldestSeconds"
       FROM (${stuckSql}) AS stuck WHERE NOT (kind = 'refunding' AND payment_id IS NOT NULL AND next_attempt_at IS NULL) GROUP BY kind`,
    });
  }
}

const viewOf = ({ rid, refundId, nextAttemptAt, since, ...row }: Row): View.StuckSagaView => ({
  ...row,
  ...(refundId === null ? {} : { refundId }),
  orderId: rid,
  nextAttemptAt: nextAttemptAt && isoTime(nextAttemptAt.getTime()),
  since: isoTime(since.getTime()),
});

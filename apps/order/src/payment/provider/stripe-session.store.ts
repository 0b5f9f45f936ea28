import type { NewSession, OurIds, SessionRecord, StripeSessions } from '@floodgate/payment-providers';
import { Database, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { columnsOf } from '../../common/columns-of.js';

const columns = `payment_id AS "paymentId", session_id AS "sessionId", (extract(epoch FROM turn_at) * 1000)::float8 AS "turnAtMs",
  asks, (extract(epoch FROM coalesce(asked_at, begun_at)) * 1000)::float8 AS "askedAtMs", failures`;

/** Keeps Stripe's checkout sessions in Postgres. */
@Injectable()
export class StripeSessionStore implements StripeSessions {
  constructor(private readonly database: Database) {}

  async findAll(paymentIds: readonly string[]): Promise<Map<string, SessionRecord>> {
    const rows = await this.database.query<SessionRecord>({
      name: 'stripe-session-find',
      text: `SELECT ${columns} FROM stripe_session WHERE payment_id = ANY($1)`,
      values: [texts(paymentIds)],
    });
    return new Map(rows.map((row) => [row.paymentId, row]));
  }

  async find(paymentId: string): Promise<SessionRecord | null> {
    return (await this.findAll([paymentId])).get(paymentId) ?? null;
  }

  async begin(sessions: readonly NewSession[]): Promise<void> {
    if (sessions.length === 0) return;
    await this.database.query({
      name: 'stripe-session-begin',
      text: `INSERT INTO stripe_session (payment_id, order_id, turn_at, asks)
        SELECT n.payment_id, n.order_id, to_timestamp(n.turn_at_ms / 1000), 0
        FROM unnest($1::text[], $2::text[], $3::float8[]) AS n (payment_id, order_id, turn_at_ms) ON CONFLICT DO NOTHING`,
      values: columnsOf(sessions, 'paymentId', 'orderId', 'turnAtMs'),
    });
  }

  async request(paymentId: string): Promise<boolean> {
    const rows = await this.database.query({
      name: 'stripe-session-ask',
      text: 'UPDATE stripe_session SET asks = asks + 1, asked_at = clock_timestamp() WHERE payment_id = $1 AND NOT closed RETURNING payment_id',
      values: [paymentId],
    });
    return rows.length > 0;
  }

  async undoRequest(paymentId: string): Promise<void> {
    await this.database.query({
      name: 'stripe-session-unask',
      text: 'UPDATE stripe_session SET asks = asks - 1 WHERE payment_id = $1 AND NOT closed',
      values: [paymentId],
    });
  }

  async fail(paymentId: string): Promise<void> {
    await this.database.query({
      name: 'stripe-session-fail',
      text: 'UPDATE stripe_session SET failures = failures + 1 WHERE payment_id = $1',
      values: [paymentId],
    });
  }

  async note(paymentId: string, sessionId: string): Promise<void> {
    await this.database.query({
      name: 'stripe-session-note',
      text: 'UPDATE stripe_session SET session_id = $2 WHERE payment_id = $1',
      values: [paymentId, sessionId],
    });
  }

  async close({ paymentId, orderId }: OurIds): Promise<SessionRecord> {
    const [row] = await this.database.query<SessionRecord>({
      name: 'stripe-session-close',
      text: `INSERT INTO stripe_session (payment_id, order_id, asks, closed) VALUES ($1, $2, 0, true)
        ON CONFLICT (payment_id) DO UPDATE SET closed = true RETURNING ${columns}`,
      values: [paymentId, orderId],
    });
    return row!;
  }

  async span(orderPrefix: string): Promise<{ fromMs: number; untilMs: number } | null> {
    const [row] = await this.database.query<{ fromMs: number | null; untilMs: number | null }>({
      name: 'stripe-session-span',
      text: `SELECT (extract(epoch FROM min(begun_at)) * 1000)::float8 AS "fromMs",
          (extract(epoch FROM max(begun_at)) * 1000)::float8 AS "untilMs"
        FROM stripe_session WHERE order_id >= $1 AND order_id < $1 || U&'\\+10FFFF'`,
      values: [orderPrefix],
    });
    return row && row.fromMs !== null && row.untilMs !== null ? { fromMs: row.fromMs, untilMs: row.untilMs } : null;
  }
}

import type { SettlementDifferenceKind, SettlementDifferenceView, SettlementView } from '@floodgate/contracts';
import type { MovedMoney } from '@floodgate/payment-providers';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { columnsOf } from '../../common/columns-of.js';

/** `state` is also `unknown` if the row says `running`, but its process has not updated it for too long. */
type Settlement = Omit<SettlementView, 'counts' | 'differences' | 'nextCursor'>;
type Row = Omit<Settlement, 'startedAt' | 'finishedAt'> & { startedAt: Date; finishedAt: Date | null };

/** Position after the last difference of a page: its order, payment and kind. */
export type DifferencePlace = [orderId: string, paymentId: string, kind: string];

/** If a running comparison was not updated for this long, its process has died. */
const silentMaxSeconds = 300;
/** A day whose comparison failed is compared again after this time. */
const retrySeconds = 900;
const isSilent = `touched_at < statement_timestamp() - make_interval(secs => ${silentMaxSeconds})`;
const columns = `id, provider, day::text AS day, CASE WHEN state = 'running' AND ${isSilent} THEN 'unknown' ELSE state END AS state,
  CASE WHEN state = 'running' AND ${isSilent} THEN 'it did not end' ELSE problem END AS problem, started_at AS "startedAt", finished_at AS "finishedAt",
  json_build_object('there', there, 'here', here) AS payments`;

/** Comparisons, their differences, and the staged records of the provider while one runs. */
@Injectable()
export class SettlementStore {
  constructor(private readonly database: Database) {}

  async begin(id: string, provider: string, day: string | null): Promise<void> {
    await this.database.query(
      `INSERT INTO settlement (id, provider, day, trigger, state) VALUES ($1, $2, $3::date, 'asked', 'running')`,
      [id, provider, day],
    );
  }

  /** Begins the daily comparison of a day. False: it is finished or running. */
  async beginDaily(id: string, provider: string, day: string): Promise<boolean> {
    const rows = await this.database.query({
      name: 'settlement-begin-daily',
      text: `INSERT INTO settlement AS s (id, provider, day, trigger, state) VALUES ($1, $2, $3::date, 'daily', 'running')
        ON CONFLICT (provider, day) WHERE trigger = 'daily' DO NOTHING RETURNING id`,
      values: [id, provider, day],
    });
    return rows.length === 1;
  }

  /** Deletes failed daily comparisons, so that they are started again. */
  async dropFailedDaily(): Promise<void> {
    await this.database.query({
      name: 'settlement-drop-failed',
      text: `DELETE FROM settlement WHERE trigger = 'daily' AND ((state = 'running' AND ${isSilent})
        OR (state = 'unknown' AND touched_at < statement_timestamp() - make_interval(secs => $1)))`,
      values: [retrySeconds],
    });
  }

  /** Stores one page of the provider's records. */
  async stage(id: string, entries: readonly MovedMoney[]): Promise<void> {
    // A payment may appear twice, even in one page, but one statement must not update a row twice.
    const last = [...new Map(entries.map((entry) => [entry.paymentId, entry])).values()];
    await this.database.query({
      name: 'settlement-stage',
      text: `INSERT INTO settlement_entry (settlement_id, payment_id, order_id, currency, captured, refunded)
        SELECT $1, n.* FROM unnest($2::text[], $3::text[], $4::text[], $5::bigint[], $6::bigint[]) AS n
        ON CONFLICT (settlement_id, payment_id) DO UPDATE SET captured = excluded.captured, refunded = excluded.refunded`,
      values: [id, ...columnsOf(last, 'paymentId', 'orderId', 'currency', 'captured', 'refunded')],
    });
    await this.touch(id);
  }

  async touch(id: string): Promise<void> {
    await this.database.query({
      name: 'settlement-touch',
      text: 'UPDATE settlement SET touched_at = clock_timestamp() WHERE id = $1',
      values: [id],
    });
  }

  async record(id: string, differences: readonly SettlementDifferenceView[]): Promise<void> {
    if (differences.length === 0) return;
    const rows = differences.map((one) => ({ ...one, paymentId: one.paymentId ?? '' }));
    await this.database.query({
      name: 'settlement-record',
      text: `INSERT INTO settlement_difference (settlement_id, order_id, payment_id, kind, here, there)
        SELECT $1, n.* FROM unnest($2::text[], $3::text[], $4::text[], $5::text[], $6::text[]) AS n ON CONFLICT DO NOTHING`,
      values: [id, ...columnsOf(rows, 'orderId', 'paymentId', 'kind', 'here', 'there')],
    });
  }

  /**
   * Finishes a comparison and deletes the staged records. Without a `problem`, `state` follows from the recorded
   * differences.
   */
  async finish(id: string, counts: { there: number; here: number }, problem: string | null): Promise<void> {
    await this.database.query({
      name: 'settlement-finish',
      text: `WITH gone AS (DELETE FROM settlement_entry WHERE settlement_id = $1)
        UPDATE settlement SET there = $2, here = $3, problem = $4, finished_at = clock_timestamp(), touched_at = clock_timestamp(),
          state = CASE WHEN $4::text IS NOT NULL THEN 'unknown'
            WHEN EXISTS (SELECT FROM settlement_difference WHERE settlement_id = $1) THEN 'different' ELSE 'equal' END
        WHERE id = $1`,
      values: [id, counts.there, counts.here, problem],
    });
  }

  async find(provider: string, id: string): Promise<Settlement | null> {
    const sql = `SELECT ${columns} FROM settlement WHERE provider = $1 AND id = $2`;
    const [row] = await this.database.query<Row>(sql, [provider, id]);
    if (!row) return null;
    return { ...row, startedAt: row.startedAt.toISOString(), finishedAt: row.finishedAt?.toISOString() ?? null };
  }

  async counts(id: string): Promise<Partial<Record<SettlementDifferenceKind, number>>> {
    const rows = await this.database.query<{ kind: SettlementDifferenceKind; count: number }>(
      'SELECT kind, count(*)::int AS count FROM settlement_difference WHERE settlement_id = $1 GROUP BY kind ORDER BY kind',
      [id],
    );
    return Object.fromEntries(rows.map(({ kind, count }) => [kind, count]));
  }

  async differences(id: string, after: DifferencePlace, limit: number): Promise<SettlementDifferenceView[]> {
    return this.database.query<SettlementDifferenceView>(
      `SELECT kind, nullif(payment_id, '') AS "paymentId", order_id AS "orderId", here, there FROM settlement_difference
       WHERE settlement_id = $1 AND (order_id, payment_id, kind) > ($2, $3, $4) ORDER BY order_id, payment_id, kind LIMIT $5`,
      [id, ...after, limit],
    );
  }
}

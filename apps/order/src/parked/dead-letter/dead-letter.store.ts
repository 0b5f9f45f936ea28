import { createHash, randomBytes } from 'node:crypto';
import { causeOf, Database, storableJson, type DeadLetter, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { Affected } from './affected-orders.js';

type DeadLetterState = 'waiting' | 'replayed' | 'discarded';

/** Null: any. `error`: the cause, or an error with this cause. */
export interface DeadLetterFilter {
  state: DeadLetterState | null;
  queue: string | null;
  error: string | null;
}

/** One row of `dead_letter`. */
export interface DeadLetterRow {
  id: string;
  seq: number;
  queue: DeadLetter['queue'];
  name: string;
  messageId: string;
  body: Buffer;
  headers: Record<string, unknown>;
  reason: string;
  firstError: string;
  lastError: string;
  attempts: number;
  state: DeadLetterState;
  reservationIds: string[];
  occurredAt: Date;
}

/** The letters of one queue that are waiting for a decision. */
export interface WaitingLetters {
  queue: string;
  count: number;
  ageSeconds: number;
  saleIds: string[];
}

export const deadLetterColumns = `d.id, d.seq::float8 AS seq, d.queue, d.name, d.message_id AS "messageId", d.body, d.headers, d.reason, d.first_error AS "firstError",
  d.last_error AS "lastError", d.attempts, d.state, d.reservation_ids AS "reservationIds", d.occurred_at AS "occurredAt"`;

/** Postgres does not accept NUL in text. Without this, such a letter would fail again and again. */
const clean = (text: string): string => text.replaceAll('\u0000', '\uFFFD');

/** A message without an id is identified by its content. */
export const deadLetterKey = (letter: DeadLetter): string =>
  clean(letter.messageId) || `sha256.${createHash('sha256').update(letter.body).digest('hex')}`;

/** Dead letters, one row per message and queue. */
@Injectable()
export class DeadLetterStore {
  constructor(private readonly database: Database) {}

  /**
   * Stores a letter. A known letter waits again, unless an operator has discarded it and no order was parked since.
   * `waitMinutes`: the parked orders are closed after this time; a letter without parked orders waits for an operator
   * without limit.
   */
  async keep(
    letter: DeadLetter,
    { saleId, reservationIds }: Pick<Affected, 'saleId' | 'reservationIds'>,
    waitMinutes: number,
  ): Promise<void> {
    await this.database.query({
      name: 'dead-letter-keep',
      text: `WITH parked AS (
          SELECT EXISTS (SELECT FROM orders o WHERE o.sale_id = ANY($13) AND o.rid = ANY($12) AND o.state = 'STUCK') AS some
        )
        INSERT INTO dead_letter AS d (id, queue, name, message_id, body, headers, reason, first_error, last_error,
          attempts, occurred_at, reservation_ids, sale_id, cause, close_at)
        SELECT $1, $2, $3, $4, $5, $6::jsonb, $7, $8, $9, $10, $11, $12, $15, $16,
          CASE WHEN parked.some THEN clock_timestamp() + make_interval(mins => $14) END FROM parked
        ON CONFLICT (queue, message_id) DO UPDATE SET
          last_error = excluded.last_error, cause = excluded.cause, attempts = excluded.attempts,
            reason = excluded.reason, close_at = excluded.close_at, updated_at = clock_timestamp(),
          state = CASE WHEN d.state = 'discarded' AND excluded.close_at IS NULL THEN 'discarded' ELSE 'waiting' END`,
      values: [
        `dl-${randomBytes(12).toString('base64url')}`,
        letter.queue,
        clean(letter.name),
        deadLetterKey(letter),
        letter.body,
        storableJson(letter.headers),
        letter.reason,
        clean(letter.firstError),
        clean(letter.lastError),
        letter.attempts,
        new Date(letter.occurredAtMs),
        reservationIds,
        [...new Set(reservationIds.map((rid) => rid.split('.')[0]))],
        waitMinutes,
        saleId,
        causeOf(clean(letter.lastError)),
      ],
    });
  }

  async find(id: string): Promise<DeadLetterRow | null> {
    const rows = await this.database.query<DeadLetterRow>({
      name: 'dead-letter-find',
      text: `SELECT ${deadLetterColumns} FROM dead_letter d WHERE d.id = $1`,
      values: [id],
    });
    return rows[0] ?? null;
  }

  /** Newest first; `before` is the `seq` of the last letter on the previous page. */
  async page(
    limit: number,
    before: number | null,
    { state, queue, error }: DeadLetterFilter,
  ): Promise<DeadLetterRow[]> {
    return this.database.query<DeadLetterRow>({
      name: 'dead-letter-page',
      text: `SELECT ${deadLetterColumns} FROM dead_letter d WHERE ($2::bigint IS NULL OR d.seq < $2) AND ($3::text IS NULL OR d.state = $3)
        AND ($4::text IS NULL OR d.queue = $4) AND ($5::text IS NULL OR d.cause = $5) ORDER BY d.seq DESC LIMIT $1`,
      values: [limit, before, state, queue, error === null ? null : causeOf(error)],
    });
  }

  /** Locks the letter, so that only one operator at a time decides on it. */
  async lock(tx: Transaction, id: string): Promise<DeadLetterRow | null> {
    const rows = await tx.query<DeadLetterRow>({
      name: 'dead-letter-lock',
      text: `SELECT ${deadLetterColumns} FROM dead_letter d WHERE d.id = $1 FOR UPDATE`,
      values: [id],
    });
    return rows[0] ?? null;
  }

  async settle(
    tx: Transaction,
    id: string,
    state: 'replayed' | 'discarded',
    actor: string,
    reason: string | null,
  ): Promise<void> {
    await tx.query({
      name: 'dead-letter-settle',
      text: 'UPDATE dead_letter SET state = $2, actor = $3, discard_reason = $4, updated_at = clock_timestamp() WHERE id = $1',
      values: [id, state, actor, reason === null ? null : clean(reason)],
    });
  }

  /** Letters with parked orders whose time for a decision is over. */
  async overdue(limit: number): Promise<string[]> {
    const rows = await this.database.query<{ id: string }>({
      name: 'dead-letter-overdue',
      text: `SELECT id FROM dead_letter WHERE state = 'waiting' AND close_at <= statement_timestamp() ORDER BY close_at LIMIT $1`,
      values: [limit],
    });
    return rows.map((row) => row.id);
  }

  /** Returns which of these orders are parked, with their lanes. Lock the lanes first if the result must not change. */
  async parked(
    from: Transaction | Database,
    rids: readonly string[],
  ): Promise<{ saleId: string; rid: string; lane: number }[]> {
    if (rids.length === 0) return [];
    return from.query<{ saleId: string; rid: string; lane: number }>({
      name: 'dead-letter-parked',
      text: `SELECT o.sale_id AS "saleId", o.rid, o.lane FROM orders o JOIN unnest($1::text[]) AS w (rid)
          ON o.sale_id = split_part(w.rid, '.', 1) AND o.rid = w.rid
        WHERE o.state = 'STUCK' ORDER BY o.sale_id, o.rid`,
      values: [rids],
    });
  }

  /**
   * Orders that are parked for longer than this without a waiting letter. No operator will decide about them. A letter that was replayed
   * within this time may still be in its queue.
   */
  async withoutLetter(olderThanMinutes: number, limit: number): Promise<string[]> {
    const rows = await this.database.query<{ rid: string }>({
      name: 'dead-letter-forsaken',
      text: `SELECT o.rid FROM orders o WHERE o.state = 'STUCK' AND o.updated_at < statement_timestamp() - make_interval(mins => $1)
        AND NOT EXISTS (SELECT FROM dead_letter d WHERE d.state = 'waiting' AND o.rid = ANY(d.reservation_ids))
        AND NOT EXISTS (SELECT FROM dead_letter d
          WHERE d.state = 'replayed' AND d.updated_at > statement_timestamp() - make_interval(mins => $1)
          AND o.rid = ANY(d.reservation_ids)) LIMIT $2`,
      values: [olderThanMinutes, limit],
    });
    return rows.map((row) => row.rid);
  }

  waitingByQueue(): Promise<WaitingLetters[]> {
    return this.database.query<WaitingLetters>(
      `SELECT queue, count(*)::int AS count, extract(epoch FROM clock_timestamp() - min(updated_at))::float8 AS "ageSeconds",
         array_remove(array_agg(DISTINCT sale_id), NULL) AS "saleIds"
       FROM dead_letter WHERE state = 'waiting' GROUP BY queue`,
    );
  }
}

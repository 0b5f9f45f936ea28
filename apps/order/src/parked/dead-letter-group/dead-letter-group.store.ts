import { causeOf, Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { deadLetterColumns, type DeadLetterRow } from '../dead-letter/dead-letter.store.js';

/** Waiting letters of a queue with the same cause. */
export interface DeadLetterGroup {
  queue: string;
  cause: string;
}

export interface GroupRow extends DeadLetterGroup {
  letters: number;
  orders: number;
  since: Date;
  closesAt: Date | null;
  /** The place of the group in the list. */
  seq: number;
  runId: string | null;
}

/** Letters without a cause are given one in steps of this size. */
const namedAtOnce = 1_000;

/** Dead letters by cause. */
@Injectable()
export class DeadLetterGroupStore {
  constructor(private readonly database: Database) {}

  /** The group with the oldest letter first. */
  async page(limit: number, afterSeq: number): Promise<GroupRow[]> {
    await this.nameCauses();
    return this.database.query<GroupRow>(
      `SELECT g.*, r.run_id AS "runId", (
           SELECT count(DISTINCT rid)::int FROM dead_letter o, unnest(o.reservation_ids) AS rid
           WHERE o.state = 'waiting' AND o.queue = g.queue AND o.cause = g.cause
         ) AS orders
       FROM (
         SELECT queue, cause, count(*)::int AS letters, min(created_at) AS since, min(close_at) AS "closesAt", min(seq)::float8 AS seq
         FROM dead_letter WHERE state = 'waiting' GROUP BY queue, cause HAVING min(seq) > $1 ORDER BY min(seq) LIMIT $2
       ) AS g LEFT JOIN letter_run r ON r.state = 'WAITING' AND r.queue = g.queue AND r.cause = g.cause ORDER BY g.seq`,
      [afterSeq, limit],
    );
  }

  /** Those that were tried last come last, so that letters that fail again and again do not keep the others from being replayed. */
  next({ queue, cause }: DeadLetterGroup, limit: number): Promise<DeadLetterRow[]> {
    return this.database.query<DeadLetterRow>({
      name: 'letter-group-next',
      text: `SELECT ${deadLetterColumns} FROM dead_letter d WHERE state = 'waiting' AND queue = $1 AND cause = $2
        ORDER BY updated_at, seq LIMIT $3`,
      values: [queue, cause, limit],
    });
  }

  async count(tx: Transaction, { queue, cause }: DeadLetterGroup): Promise<number> {
    await this.nameCauses();
    const [row] = await tx.query<{ count: number }>(
      `SELECT count(*)::int AS count FROM dead_letter WHERE state = 'waiting' AND queue = $1 AND cause = $2`,
      [queue, cause],
    );
    return row!.count;
  }

  /** Notes that these letters were replayed and processed. */
  async settleReplayed(ids: readonly string[], actor: string): Promise<void> {
    await this.database.query({
      name: 'letter-group-replayed',
      text: `UPDATE dead_letter SET state = 'replayed', actor = $2, updated_at = clock_timestamp()
        WHERE id = ANY($1) AND state = 'waiting'`,
      values: [ids, actor],
    });
  }

  /** Gives an operator more time before the orders of the group are closed; never less. @returns the letters with such orders */
  async prolong(
    tx: Transaction,
    { queue, cause }: DeadLetterGroup,
    minutes: number,
  ): Promise<{ letters: number; closesAt: Date | null }> {
    const [row] = await tx.query<{ letters: number; closesAt: Date | null }>(
      `WITH prolonged AS (
         UPDATE dead_letter SET close_at = greatest(close_at, clock_timestamp() + make_interval(mins => $3))
         WHERE state = 'waiting' AND queue = $1 AND cause = $2 AND close_at IS NOT NULL RETURNING close_at)
       SELECT count(*)::int AS letters, min(close_at) AS "closesAt" FROM prolonged`,
      [queue, cause, minutes],
    );
    return row!;
  }

  /** Letters that a previous release has stored have no cause yet. */
  private async nameCauses(): Promise<void> {
    for (let named = namedAtOnce; named === namedAtOnce;) {
      const rows = await this.database.query<{ id: string; lastError: string }>(
        `SELECT id, last_error AS "lastError" FROM dead_letter WHERE state = 'waiting' AND cause IS NULL LIMIT ${namedAtOnce}`,
      );
      named = rows.length;
      if (named === 0) return;
      await this.database.query(
        'UPDATE dead_letter d SET cause = n.cause FROM unnest($1::text[], $2::text[]) AS n (id, cause) WHERE d.id = n.id AND d.cause IS NULL',
        [rows.map(({ id }) => id), rows.map(({ lastError }) => causeOf(lastError))],
      );
    }
  }
}

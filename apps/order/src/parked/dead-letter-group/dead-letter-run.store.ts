import { randomUUID } from 'node:crypto';
import type { View } from '@floodgate/contracts';
import { Database, isoTime, LeasedRows, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { DeadLetterGroup } from './dead-letter-group.store.js';

/** A replay or discard of a group that is not finished. */
export interface WaitingRun extends DeadLetterGroup {
  id: string;
  action: View.DeadLetterRunView['action'];
  accountId: string;
  reason: string | null;
  done: number;
  attempts: number;
}

/** What one step of a run has done. Without `ends`, there are more steps. */
export interface Step {
  done: number;
  ends?: { state: 'DONE' | 'STOPPED'; failed: number; problem: string | null };
}

interface RunRow extends Omit<View.DeadLetterRunView, 'state' | 'startedAt' | 'endedAt'> {
  state: keyof typeof stateNames;
  createdAt: Date;
  updatedAt: Date;
}

const stateNames = { WAITING: 'running', DONE: 'done', STOPPED: 'stopped' } as const;

const columns = `run_id AS id, action, queue, cause AS error, account_id AS "accountId", state, letters, done, failed, problem,
  created_at AS "createdAt", updated_at AS "updatedAt"`;

/** Replays and discards of groups. They continue after a crash. */
@Injectable()
export class DeadLetterRunStore {
  readonly waiting = new LeasedRows<WaitingRun>(this.database, {
    name: 'letter-run',
    table: 'letter_run',
    keepsFinished: true,
    key: { id: 'run_id' },
    columns: 't.run_id AS id, t.action, t.queue, t.cause, t.account_id AS "accountId", t.reason, t.done',
    joins: '',
    batchMax: 1,
    backOff: { firstSeconds: 1, maxSeconds: 30 },
    failure: 'a group of dead letters could not be continued',
    gauges: {
      waiting: ['floodgate_dead_letter_runs_waiting', 'Groups of dead letters that are being replayed or discarded.'],
      oldestSeconds: ['floodgate_dead_letter_run_oldest_seconds', 'Age of the oldest of these replays and discards.'],
    },
  });

  constructor(private readonly database: Database) {}

  /** Adds a run, or returns the one that is under way for this group. */
  async add(
    tx: Transaction,
    run: Pick<WaitingRun, 'action' | 'queue' | 'cause' | 'accountId' | 'reason'> & { letters: number },
  ): Promise<{ isNew: boolean; run: View.DeadLetterRunView }> {
    const [added] = await tx.query<RunRow>(
      `INSERT INTO letter_run (run_id, action, queue, cause, account_id, reason, letters) VALUES ($1, $2, $3, $4, $5, $6, $7)
       ON CONFLICT (queue, cause) WHERE state = 'WAITING' DO NOTHING RETURNING ${columns}`,
      [randomUUID(), run.action, run.queue, run.cause, run.accountId, run.reason, run.letters],
    );
    if (added) return { isNew: true, run: viewOf(added) };
    const [existing] = await tx.query<RunRow>(
      `SELECT ${columns} FROM letter_run WHERE queue = $1 AND cause = $2 ORDER BY created_at DESC LIMIT 1`,
      [run.queue, run.cause],
    );
    return { isNew: false, run: viewOf(existing!) };
  }

  async find(id: string): Promise<View.DeadLetterRunView | null> {
    const [row] = await this.database.query<RunRow>(`SELECT ${columns} FROM letter_run WHERE run_id = $1`, [id]);
    return row ? viewOf(row) : null;
  }

  async advance({ id }: WaitingRun, { done, ends }: Step): Promise<void> {
    await this.database.query({
      name: 'letter-run-advance',
      // Letters can arrive during the run, and are replayed too.
      text: `UPDATE letter_run SET done = done + $2, letters = greatest(letters, done + $2 + $4), state = $3, failed = $4, problem = $5,
          attempts = 0, updated_at = clock_timestamp() WHERE run_id = $1 AND state = 'WAITING'`,
      values: [id, done, ends?.state ?? 'WAITING', ends?.failed ?? 0, ends?.problem ?? null],
    });
  }
}

const viewOf = ({ state, createdAt, updatedAt, ...row }: RunRow): View.DeadLetterRunView => ({
  ...row,
  state: stateNames[state],
  startedAt: isoTime(createdAt.getTime()),
  endedAt: state === 'WAITING' ? null : isoTime(updatedAt.getTime()),
});

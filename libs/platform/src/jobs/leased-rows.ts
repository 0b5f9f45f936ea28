import { backOffDelay } from '../back-off.js';
import { errorText } from '../errors.js';
import type { Database } from '../postgres/database.js';
import { stateIs } from '../postgres/state-is.js';
import { createLogger } from '../telemetry/logger.js';
import { BacklogGauges, type BacklogNames } from './backlog-gauges.js';
import { leaseSql } from './lease-sql.js';

/** How long one instance works on a row before another may take it. The work takes less time, so this happens only after a crash. */
const leaseSeconds = 30;

/** `next_attempt_at` of a row that waits for staff, so that no job takes it. Not `infinity`, which JavaScript's dates cannot hold. */
export const neverSql = `timestamptz '9999-12-31 00:00Z'`;

/**
 * A table whose rows wait for work outside of the database. It has the columns `attempts`, `next_attempt_at`,
 * `last_error` and `created_at`.
 */
export interface LeasedTable {
  /** Names the statements and the logger. */
  name: string;
  table: string;
  /** The columns of the key, by the properties that contain them. */
  key: Readonly<Record<string, string>>;
  /** Finished rows stay in the table: it has the columns `updated_at`, and `state`, which is WAITING until the work is done. */
  keepsFinished: boolean;
  /** What the job reads of a row: the key and other columns. The table is `t`. */
  columns: string;
  /** The other tables of `columns`. */
  joins: string;
  /** Selects the `ctid` of at most `$1` due rows of the group `$3`. It needs `keepsFinished`. By default, the longest due go first. */
  nextOfGroup?: string;
  /** The most rows that one instance works on at the same time, in each group. */
  batchMax: number;
  backOff: { firstSeconds: number; maxSeconds: number };
  /** What a log line says of work that failed. */
  failure: string;
  gauges: BacklogNames;
}

/** Rows that are worked on apart from the others, such as those of one provider. */
interface Group {
  name: string;
  /** Lowers `batchMax`. */
  atOnceMax: number;
}

/** Rows that all instances of a service work on, each row in one instance at a time, until the work succeeds. */
export class LeasedRows<Row extends { attempts: number }> {
  readonly backlog = new BacklogGauges(this.options.gauges, () => this.waiting());
  private readonly log = createLogger(this.options.name);
  private readonly waits = this.options.keepsFinished ? `state = 'WAITING'` : 'true';
  private readonly touched = this.options.keepsFinished ? ', updated_at = clock_timestamp()' : '';
  private readonly keyColumns = Object.values(this.options.key);
  private readonly unfinished = new WeakSet<Row>();

  constructor(
    private readonly database: Database,
    private readonly options: LeasedTable,
  ) {}

  /** Works on one batch. If `work` throws, the row is due again after a wait, which doubles with each attempt. */
  async run(work: (row: Row) => Promise<void>): Promise<void> {
    const due = await this.takeDue(this.options.batchMax);
    await Promise.all(due.map((row) => this.attempt(row, work)));
    await this.backlog.measure();
  }

  /**
   * Like {@link run}, but takes more rows whenever half of those under way have ended, until none is due. It also stops once half of the
   * rows fail or are put off, so a server that is down or busy gets no more than one batch per run.
   */
  async drain(work: (row: Row) => Promise<void>, stopping: AbortSignal, group?: Group): Promise<void> {
    const atOnce = Math.min(this.options.batchMax, group?.atOnceMax ?? Infinity);
    const running = new Set<Promise<void>>();
    const errors: unknown[] = [];
    /** Finished rows less unfinished ones, since rows were last taken. */
    let balance = 0;
    const start = (row: Row): void => {
      const attempt: Promise<void> = this.attempt(row, work)
        .catch((error: unknown) => void errors.push(error))
        .then(() => {
          balance += this.unfinished.has(row) ? -1 : 1;
          running.delete(attempt);
        });
      running.add(attempt);
    };
    try {
      for (let more = true; more && !stopping.aborted; balance = 0) {
        const free = atOnce - running.size;
        const due = await this.takeDue(free, group?.name);
        for (const row of due) start(row);
        if (due.length < free) break;
        await this.backlog.measure();
        while (running.size > atOnce / 2) await Promise.race(running);
        more = balance > 0;
      }
    } finally {
      await Promise.all(running);
    }
    if (errors.length > 0) throw errors[0];
    await this.backlog.measure();
  }

  /** Makes a row due again after `delaySeconds`. If `problem` is null, the row keeps the last one. */
  async putOff(row: Row, delaySeconds: number, problem: string | null): Promise<void> {
    this.unfinished.add(row);
    const { name, table, keepsFinished } = this.options;
    const isThisRow = this.keyColumns.map((column, index) => `${column} = $${index + 3}`).join(' AND ');
    await this.database.query({
      name: `${name}-put-off`,
      text: `UPDATE ${table} SET next_attempt_at = clock_timestamp() + make_interval(secs => $1),
          last_error = coalesce($2, last_error) ${this.touched}
        WHERE ${isThisRow} ${keepsFinished ? `AND ${stateIs('state', 'WAITING')}` : ''}`,
      values: [delaySeconds, problem, ...Object.values(this.keyOf(row))],
    });
  }

  private takeDue(limit: number, group?: string): Promise<Row[]> {
    const { name, table, columns, joins, nextOfGroup } = this.options;
    return this.database.query<Row>({
      name: `${name}-take-due`,
      text: leaseSql({
        table,
        key: this.keyColumns,
        due: nextOfGroup
          ? `t.ctid = ANY (ARRAY(${nextOfGroup})) AND ${stateIs('state', 'WAITING')} AND next_attempt_at <= statement_timestamp()`
          : `${this.waits} AND next_attempt_at <= statement_timestamp()`,
        orderBy: 'next_attempt_at',
        limit: '$1',
        set: `attempts = t.attempts + 1, next_attempt_at = clock_timestamp() + make_interval(secs => $2) ${this.touched}`,
        joins,
        returning: `${columns}, t.attempts`,
      }),
      values: nextOfGroup ? [limit, leaseSeconds, group] : [limit, leaseSeconds],
    });
  }

  private async attempt(row: Row, work: (row: Row) => Promise<void>): Promise<void> {
    try {
      await work(row);
    } catch (error) {
      const { backOff, failure } = this.options;
      const { attempts } = row;
      const delaySeconds = backOffDelay(attempts, backOff.firstSeconds, backOff.maxSeconds);
      const problem = errorText(error);
      this.log.warn({ ...this.keyOf(row), attempts, delaySeconds, problem }, `${failure}, it will be tried again`);
      await this.putOff(row, delaySeconds, problem);
    }
  }

  private keyOf(row: Row): Record<string, unknown> {
    return Object.fromEntries(Object.keys(this.options.key).map((property) => [property, row[property as keyof Row]]));
  }

  private async waiting(): Promise<{ count: number; oldestSeconds: number }> {
    const { name, table } = this.options;
    const [backlog] = await this.database.query<{ count: number; oldestSeconds: number }>({
      name: `${name}-waiting`,
      text: `SELECT count(*)::int AS count, coalesce(extract(epoch FROM clock_timestamp() - min(created_at)), 0)::float8 AS "oldestSeconds"
        FROM ${table} WHERE ${this.waits} AND next_attempt_at < ${neverSql}`,
      values: [],
    });
    return backlog!;
  }
}

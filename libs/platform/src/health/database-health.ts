import type { DatabaseReading, HealthStep, PostgresReading } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { OutboxRelay } from '../outbox/outbox-relay.js';
import { Database } from '../postgres/database.js';
import { InstanceHealth } from './instance-health.js';
import { Rate } from './rate.js';
import { failureOf, measured } from './readings.js';

/** Bridges the pauses between a pool's attempts to connect. */
const refusalKeptMs = 10_000;

/** The health reading of a service with a schema in Postgres. List it in a module together with {@link InstanceHealth}. */
@Injectable()
export class DatabaseHealth {
  private readonly transactions = new Rate();

  constructor(
    private readonly instance: InstanceHealth,
    private readonly database: Database,
    private readonly relay: OutboxRelay,
  ) {}

  /** @param written the tables to which this service writes for each step */
  async read(written: Partial<Record<HealthStep, readonly string[]>> = {}): Promise<DatabaseReading> {
    const [postgres, ...writes] = await Promise.all([
      measured(this.readPostgres()),
      ...Object.entries(written).map(async ([step, tables]) => [step, await failureOf(this.tryWrite(tables))] as const),
    ]);
    return {
      ...(await this.instance.read()),
      postgres,
      outbox: postgres && this.relay.backlog,
      failedWrites: Object.fromEntries(writes.filter(([, error]) => error !== null)),
      isOutOfConnections: performance.now() - this.database.outOfConnectionsAtMs < refusalKeptMs,
    };
  }

  /** Inserts no row, but needs the same locks, privileges and writable server as a buyer's write. */
  private tryWrite(tables: readonly string[]): Promise<unknown> {
    return this.database.observe(tables.map((table) => `INSERT INTO ${table} SELECT WHERE false`).join('; '));
  }

  private async readPostgres(): Promise<PostgresReading> {
    const [row] = await this.database.observe<PostgresRow>(postgresSql);
    return {
      transactionsPerSecond: this.transactions.of(row!.transactions),
      lockWaits: { count: row!.waiting, ageSeconds: row!.waitSeconds },
      lockedTables: row!.tables.map((table) => `${this.database.options.schema}.${table}`),
      lockingPids: row!.pids,
    };
  }
}

interface PostgresRow {
  transactions: number;
  waiting: number;
  waitSeconds: number;
  tables: string[];
  pids: number[];
}

/**
 * Reads only the catalogue, so it works whatever is locked. Our own sessions stop waiting after two seconds, so it looks for the locks
 * themselves. That includes those not granted yet, because writers queue up behind them.
 */
const postgresSql = `
WITH db AS MATERIALIZED (SELECT oid FROM pg_database WHERE datname = current_database()),
locks AS MATERIALIZED (SELECT * FROM pg_locks WHERE NOT granted OR (locktype = 'relation' AND mode = ANY (
  '{ShareLock,ShareRowExclusiveLock,ExclusiveLock,AccessExclusiveLock}'))),
waits AS (SELECT waitstart FROM locks WHERE NOT granted AND (SELECT datid FROM pg_stat_get_activity(pid)) = (SELECT oid FROM db)),
blocking AS (SELECT c.relname::text AS name, l.pid FROM locks l JOIN pg_class c ON c.oid = l.relation
  WHERE l.locktype = 'relation' AND l.database = (SELECT oid FROM db)
    AND l.mode NOT IN ('AccessShareLock', 'RowShareLock', 'RowExclusiveLock', 'ShareUpdateExclusiveLock')
    AND c.relkind IN ('r', 'p') AND c.relnamespace = to_regnamespace(current_schema()))
SELECT (SELECT pg_stat_get_db_xact_commit(oid) + pg_stat_get_db_xact_rollback(oid) FROM db) AS transactions, count(*) AS waiting,
  coalesce(extract(epoch FROM clock_timestamp() - min(waitstart)), 0)::float8 AS "waitSeconds",
  ARRAY(SELECT DISTINCT name FROM blocking ORDER BY 1) AS tables,
  ARRAY(SELECT DISTINCT pid FROM blocking WHERE pid IS NOT NULL ORDER BY 1) AS pids
FROM waits`;

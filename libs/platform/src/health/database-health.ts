import type { DatabaseReading, PostgresReading } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { OutboxRelay } from '../outbox/outbox-relay.js';
import { Database } from '../postgres/database.js';
import { InstanceHealth } from './instance-health.js';
import { Rate } from './rate.js';
import { measured } from './readings.js';

/** The health reading of a service with a schema in Postgres. List it in a module together with {@link InstanceHealth}. */
@Injectable()
export class DatabaseHealth {
  private readonly transactions = new Rate();

  constructor(
    private readonly instance: InstanceHealth,
    private readonly database: Database,
    private readonly relay: OutboxRelay,
  ) {}

  async read(): Promise<DatabaseReading> {
    const postgres = await measured(this.readPostgres());
    return { ...(await this.instance.read()), postgres, outbox: postgres && this.relay.backlog };
  }

  private async readPostgres(): Promise<PostgresReading> {
    const [row] = await this.database.observe<PostgresRow>(postgresSql);
    return {
      transactionsPerSecond: this.transactions.of(row!.transactions),
      lockWaits: { count: row!.waiting, ageSeconds: row!.waitSeconds },
      lockedTables: row!.tables.map((table) => `${this.database.options.schema}.${table}`),
    };
  }
}

interface PostgresRow {
  transactions: number;
  waiting: number;
  waitSeconds: number;
  tables: string[];
}

/**
 * Reads only the catalogue, so it works whatever is locked. Our own sessions stop waiting after two seconds, so it looks for the locks
 * themselves. That includes those not granted yet, because writers queue up behind them.
 */
const postgresSql = `
WITH db AS MATERIALIZED (SELECT oid FROM pg_database WHERE datname = current_database()),
locks AS MATERIALIZED (SELECT * FROM pg_locks WHERE NOT granted OR (locktype = 'relation' AND mode = ANY (
  '{ShareLock,ShareRowExclusiveLock,ExclusiveLock,AccessExclusiveLock}'))),
waits AS (SELECT waitstart FROM locks WHERE NOT granted AND (SELECT datid FROM pg_stat_get_activity(pid)) = (SELECT oid FROM db))
SELECT (SELECT pg_stat_get_db_xact_commit(oid) + pg_stat_get_db_xact_rollback(oid) FROM db) AS transactions, count(*) AS waiting,
  coalesce(extract(epoch FROM clock_timestamp() - min(waitstart)), 0)::float8 AS "waitSeconds",
  ARRAY(SELECT relname::text FROM pg_class WHERE relkind IN ('r', 'p') AND relnamespace = to_regnamespace(current_schema())
    AND oid = ANY (ARRAY(SELECT relation FROM locks WHERE locktype = 'relation' AND database = (SELECT oid FROM db)
      AND mode NOT IN ('AccessShareLock', 'RowShareLock', 'RowExclusiveLock', 'ShareUpdateExclusiveLock'))) ORDER BY 1) AS tables
FROM waits`;

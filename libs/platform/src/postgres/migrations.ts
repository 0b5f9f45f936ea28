import { setTimeout as delay } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import pg from 'pg';
import {
  DataSource,
  MigrationExecutor,
  type Migration as TypeOrmMigration,
  type MigrationInterface,
  type QueryRunner,
} from 'typeorm';
import { backOffDelay } from '../back-off.js';
import type { InstanceSecrets } from '../instance/instance.js';
import { instanceLockName, joinInstance } from '../instance/instance-table.js';
import { requireKeysInUse, type KeysInUse } from '../instance/keys-in-use.js';
import { reportLockWaits } from './lock-waits.js';
import { runStatements, type Migration } from './migration.js';
import { isAway, isRetryable } from './postgres-errors.js';
import { waitForPostgres } from './wait-for-postgres.js';

/** Queries queue up behind a waiting ALTER TABLE, and give up after two seconds themselves. */
const lockTimeoutMs = 1_000;
const pauseSeconds = { first: 1, max: 15 };

export interface MigrationOptions {
  url: string;
  schema: string;
  applicationName: string;
  migrations: readonly Migration[];
  /** The secrets that belong to the data. A service with other secrets is refused. */
  secrets?: InstanceSecrets;
  keys?: KeysInUse;
}

/**
 * Waits for the server, checks that its data belongs to this installation, creates the schema, and migrates it. Instances that start
 * together take turns, because typeorm has no lock of its own and two migrations at once fail.
 */
export function migrate(options: MigrationOptions): Promise<void> {
  return waitForPostgres(options.schema, () => migrateOnce(options));
}

async function migrateOnce(options: MigrationOptions): Promise<void> {
  const { schema, keys } = options;
  if (!/^[a-z_][a-z0-9_]*$/.test(schema)) throw new Error(`${schema} is no plain schema name`);
  const dataSource = new DataSource({
    type: 'postgres',
    driver: pg, // TypeORM would look for it in node_modules, which an installed platform does not have.
    url: options.url,
    schema,
    // Not the service's own name, by which an upgrade recognises the instances that are already running.
    applicationName: `${options.applicationName} migrations`,
    migrations: options.migrations.map(typeOrmClassOf),
    migrationsTableName: 'migrations',
    extra: { max: 2, idleTimeoutMillis: 10_000, connectionTimeoutMillis: 5_000 },
  });
  try {
    await dataSource.initialize();
    const pending = await inTurn(dataSource, schema, (runner) => prepareSchema(runner, options));
    const isUpgrade = pending.length < options.migrations.length;
    for (const migration of pending)
      await retryWhileLocked(schema, migration.name, () =>
        inTurn(dataSource, schema, (runner) => runUnlessDone(runner, migration, isUpgrade)),
      );
    if (keys)
      await inTurn(dataSource, schema, async (runner) =>
        requireKeysInUse((await runner.connect()) as pg.ClientBase, keys),
      );
  } finally {
    if (dataSource.isInitialized) await dataSource.destroy().catch(() => undefined); // must not hide a migration's error
  }
}

/** TypeORM sorts the migrations and keeps their table. It takes only classes. */
function typeOrmClassOf(migration: Migration): new () => MigrationInterface {
  return class {
    readonly name = migration.name;

    up(runner: QueryRunner): Promise<void> {
      return runStatements(migration, runner);
    }

    down(): Promise<void> {
      return Promise.reject(new Error('migrations are never reverted'));
    }
  };
}

/** No lock is held between attempts, so the running release keeps serving, and its instances can restart. */
async function retryWhileLocked(schema: string, name: string, attempt: () => Promise<void>): Promise<void> {
  const logger = new Logger(`postgres ${schema}`);
  for (let attempts = 1; ; attempts++) {
    try {
      await attempt();
      if (attempts > 1) logger.log(`the migration ${name} has finished (attempt ${attempts})`);
      return;
    } catch (error) {
      if (!isRetryable(error)) throw error;
      const seconds = backOffDelay(attempts, pauseSeconds.first, pauseSeconds.max);
      logger.warn(
        `the migration ${name} was rolled back because it couldn't get a lock (attempt ${attempts}), retrying in ${seconds} s`,
      );
      await delay(seconds * 1_000);
    }
  }
}

/**
 * Runs one transaction while no other instance migrates this schema. The lock and the search path end with the transaction, because a
 * pooler gives the session to another program afterwards.
 */
function inTurn<T>(dataSource: DataSource, schema: string, work: (runner: QueryRunner) => Promise<T>): Promise<T> {
  const lockName = `migrations of ${schema}`;
  return dataSource.transaction('READ COMMITTED', async (manager) => {
    const [{ pid, isStandby }] = await manager.query<[{ pid: number; isStandby: boolean }]>(
      `SELECT pg_backend_pid() AS pid, current_setting('transaction_read_only')::boolean AS "isStandby"`,
    );
    if (isStandby) throw new Error('this database cannot be used: it is read-only. Its URL must lead to the primary');
    await manager.query(`SET LOCAL search_path = ${pg.escapeLiteral(schema)}`);
    const logger = new Logger(`postgres ${schema}`);
    const endReports = reportLockWaits(dataSource, pid, [lockName, instanceLockName], (line) => logger.warn(line));
    try {
      await manager.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [lockName]);
      return await work(manager.queryRunner!);
    } finally {
      endReports();
    }
  });
}

/** @returns the migrations that have not run yet */
async function prepareSchema(
  runner: QueryRunner,
  { schema, secrets = {} }: MigrationOptions,
): Promise<TypeOrmMigration[]> {
  await joinInstance((await runner.connect()) as pg.ClientBase, secrets);
  await runner.query(`CREATE SCHEMA IF NOT EXISTS ${schema}`);
  const executor = new MigrationExecutor(runner.dataSource, runner);
  // showMigrations also creates the table of migrations.
  return (await executor.showMigrations()) ? executor.getPendingMigrations() : [];
}

/** Another instance may have run the migration since the last turn of this one. */
async function runUnlessDone(runner: QueryRunner, migration: TypeOrmMigration, isUpgrade: boolean): Promise<void> {
  const done = (await runner.query('SELECT FROM migrations WHERE name = $1', [migration.name])) as unknown[];
  if (done.length > 0) return;
  await runner.query(`SET LOCAL floodgate.is_upgrade = '${isUpgrade}'`);
  await runner.query(`SET LOCAL lock_timeout = ${lockTimeoutMs}`);
  try {
    await migration.instance!.up(runner);
  } catch (error) {
    if (isAway(error) || isRetryable(error)) throw error;
    throw new Error(`the migration ${migration.name} has failed: ${(error as Error).message}`, { cause: error });
  }
  await new MigrationExecutor(runner.dataSource, runner).insertMigration(migration);
}

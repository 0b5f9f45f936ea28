import { setTimeout as delay } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import pg from 'pg';
import { DataSource, type MigrationInterface } from 'typeorm';
import { errorText } from '../errors.js';
import type { InstanceSecrets } from '../instance/instance.js';
import { joinInstance } from '../instance/instance.table.js';
import { isAway } from './postgres.errors.js';

export interface MigrationOptions {
  url: string;
  schema: string;
  applicationName: string;
  /** Classes with plain SQL, each with its own transaction. */
  migrations: (new () => MigrationInterface)[];
  /** The secrets that belong to the data. A service with other secrets is refused. */
  secrets?: InstanceSecrets;
}

const retryMs = 1_000;

/**
 * Waits for the server, checks that its data belongs to this installation, creates the schema, and migrates it. Instances that start
 * together take turns, because typeorm has no lock of its own and two migrations at once fail.
 * @returns the initialised DataSource
 */
export async function migrate(options: MigrationOptions): Promise<DataSource> {
  const logger = new Logger(`postgres ${options.schema}`);
  for (let lastError = ''; ;) {
    try {
      return await migrateOnce(options);
    } catch (error) {
      if (!isAway(error)) throw error;
      const text = errorText(error);
      if (text !== lastError) logger.warn(`waiting for Postgres: ${text}`);
      lastError = text;
      await delay(retryMs);
    }
  }
}

async function migrateOnce(options: MigrationOptions): Promise<DataSource> {
  if (!/^[a-z_][a-z0-9_]*$/.test(options.schema)) throw new Error(`${options.schema} is no plain schema name`);
  const lock = new pg.Client({
    connectionString: options.url,
    application_name: `${options.applicationName}:migrations`,
    connectionTimeoutMillis: 5_000,
  });
  lock.on('error', () => undefined); // the next statement on the connection fails by itself
  await lock.connect();
  const dataSource = new DataSource({
    type: 'postgres',
    driver: pg, // TypeORM would look for it in node_modules, which an installed platform does not have.
    url: options.url,
    schema: options.schema,
    applicationName: options.applicationName,
    migrations: options.migrations,
    migrationsTableName: 'migrations',
    migrationsTransactionMode: 'each',
    extra: {
      options: `-c search_path=${options.schema}`,
      max: 2,
      idleTimeoutMillis: 10_000,
      connectionTimeoutMillis: 5_000,
    },
  });
  try {
    await lock.query('SELECT pg_advisory_lock(hashtextextended($1, 0))', [`migrations of ${options.schema}`]);
    await joinInstance(lock, options.secrets ?? {});
    await lock.query(`CREATE SCHEMA IF NOT EXISTS ${options.schema}`);
    await dataSource.initialize();
    await dataSource.runMigrations();
    return dataSource;
  } catch (error) {
    if (dataSource.isInitialized) await dataSource.destroy().catch(() => undefined); // the first error is more important
    throw error;
  } finally {
    await lock.end().catch(() => undefined); // the connection and its lock end with the process at the latest
  }
}

import { chownSync, existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import path from 'node:path';

import { Client, DatabaseError, escapeIdentifier } from 'pg';

import { greets } from '../process/greeting.js';
import { exitCodeOf, spawnOwned } from '../process/owned-process.js';
import type { ServerSpec } from '../process/supervised-process.js';
import { giveTo, type Account } from './postgres-data-dir.js';

export interface PostgresOptions {
  readonly binDir: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly database: string;
  readonly dataDir: string;
  readonly logFile: string;
  readonly env: Readonly<Record<string, string>>;
  /** The user to run as if this process is root, which Postgres refuses. */
  readonly runAs?: Account;
  /** Commits do not wait for the disk. The data then survives a kill of the server, but not a crash of the machine. */
  readonly withoutFsync?: boolean;
}

/**
 * The data folder as the server sees it. Its account may not be allowed to enter the folders above, for example /root. So the server gets
 * the open folder as file descriptor 3, and on Linux this path refers to it.
 */
const handedOver = '/proc/self/fd/3';
const folderOf = ({ dataDir, runAs }: PostgresOptions): { folder: string; handOver: { folder?: string } } =>
  runAs && process.platform === 'linux'
    ? { folder: handedOver, handOver: { folder: dataDir } }
    : { folder: dataDir, handOver: {} };

const sslRequest = Buffer.from([0, 0, 0, 8, 4, 210, 22, 47]);

/** A private Postgres. By default, all settings for durable commits are on. */
export function postgresServer(options: PostgresOptions): ServerSpec {
  const { binDir, port, dataDir, logFile, env, runAs } = options;
  const cluster = path.join(dataDir, 'data');
  const settings = {
    listen_addresses: '127.0.0.1',
    unix_socket_directories: '',
    max_connections: '200', // A platform opens up to 35, and tests run several at a time.
    // Only used pages take memory. With the default of 128 MB, the draw of a million entries rereads and rewrites an index page for each.
    shared_buffers: '512MB',
    log_min_messages: 'warning',
    ...(options.withoutFsync ? { fsync: 'off' } : {}),
  };
  return {
    name: 'postgres',
    launch: async () => {
      if (!existsSync(cluster)) await initialise(options, cluster);
      if (!existsSync(path.join(cluster, 'PG_VERSION')))
        throw new Error(`${cluster} is not a complete database: restore it from a backup, or move it away`);
      giveTo(dataDir, runAs);
      const { folder, handOver } = folderOf(options);
      const args = [
        '-D',
        path.join(folder, 'data'),
        '-p',
        String(port),
        ...Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`]),
      ];
      // SIGQUIT, because after a SIGKILL backends and shared memory would remain.
      return {
        command: path.join(binDir, 'postgres'),
        args,
        env,
        logFile,
        deathSignal: 'QUIT',
        ...handOver,
        ...(runAs ? { user: runAs } : {}),
      };
    },
    isReady: async () => (await greets(port, sslRequest, /^[NS]/)) && (await ensureDatabase(options)),
    ports: [port],
    readyWithinMs: 60_000,
    stopSignal: 'SIGINT', // The "fast" shutdown: it ends sessions and writes a checkpoint.
    stopWithinMs: 15_000,
  };
}

export function postgresUrl({
  user,
  password,
  port,
  database,
}: Pick<PostgresOptions, 'user' | 'password' | 'port' | 'database'>): string {
  return `postgres://${user}:${password}@127.0.0.1:${port}/${database}`;
}

/** Creates the database under another name first, so that an interrupted initialisation is never taken for a complete database. */
async function initialise(options: PostgresOptions, cluster: string): Promise<void> {
  const { binDir, dataDir, user, password, env, logFile, runAs } = options;
  const unfinished = path.join(dataDir, 'new');
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(dataDir, { recursive: true, mode: 0o700 });
  const passwordFile = path.join(dataDir, 'password');
  writeFileSync(passwordFile, password, { mode: 0o600 });
  if (runAs) for (const file of [dataDir, passwordFile]) chownSync(file, runAs.uid, runAs.gid);
  const { folder, handOver } = folderOf(options);
  const args = [
    '-D',
    path.join(folder, 'new'),
    '-U',
    user,
    '--auth=scram-sha-256',
    `--pwfile=${path.join(folder, 'password')}`,
    '-E',
    'UTF8',
    '--locale=C',
    '--no-sync',
  ];
  try {
    const initdb = spawnOwned({
      command: path.join(binDir, 'initdb'),
      args,
      env,
      logFile,
      ...handOver,
      ...(runAs ? { user: runAs } : {}),
    });
    const code = await exitCodeOf(initdb);
    if (code !== 0) throw new Error(`initdb failed (exit ${String(code)})${reasonOf(code)}; see ${logFile}`);
    renameSync(unfinished, cluster);
  } finally {
    rmSync(passwordFile, { force: true });
  }
}

/** initdb needs the name of its user, which a container started with a bare user id lacks. */
function reasonOf(code: number | null): string {
  if (code === null || hasName()) return '';
  return `: the user id ${String(process.getuid?.())} has no entry in /etc/passwd, and initdb needs one; add one, or set DATABASE_URL`;
}

function hasName(): boolean {
  try {
    userInfo();
    return true;
  } catch {
    return false; // ENOENT: there is no such entry.
  }
}

/** Creates the database if it is missing. Returns false while the server does not accept connections yet. */
async function ensureDatabase(options: PostgresOptions): Promise<boolean> {
  const client = new Client({
    connectionString: postgresUrl({ ...options, database: 'postgres' }),
    connectionTimeoutMillis: 2_000,
  });
  client.on('error', () => undefined); // If the server dies now, the calls below fail, and it counts as not ready.
  try {
    await client.connect();
    const { rowCount } = await client.query('select 1 from pg_database where datname = $1', [options.database]);
    if (rowCount === 0) await client.query(`create database ${escapeIdentifier(options.database)}`);
    return true;
  } catch (error) {
    if (error instanceof DatabaseError && error.code === '28P01')
      throw new Error('postgres refuses our password: its data directory belongs to other secrets', { cause: error });
    return false;
  } finally {
    await client.end().catch(() => undefined); // There may be no connection.
  }
}

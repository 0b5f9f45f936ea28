import { chownSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { freePort } from '@floodgate/platform/ports';
import { loadToolsConfig } from '../../../tools/local-platform/src/config.js';
import { canInstall, install } from '../../../tools/local-platform/src/infra/apt.js';
import { postgresAccount } from '../../../tools/local-platform/src/infra/postgres-data-dir.js';
import { findBinary } from '../../../tools/local-platform/src/process/find-binary.js';
import { greets } from '../../../tools/local-platform/src/process/greeting.js';
import { SupervisedProcess } from '../../../tools/local-platform/src/process/supervised-process.js';

export interface PgBouncer {
  /** The URL of the same database, through the pooler. */
  readonly url: string;
  /** Sends SIGKILL. The pooler starts again by itself. */
  kill(): void;
  stop(): Promise<void>;
}

const sslRequest = Buffer.from([0, 0, 0, 8, 4, 210, 22, 47]);

/**
 * Starts a PgBouncer in transaction mode before one database. It installs the program if necessary.
 * @param changes other values for pgbouncer.ini
 */
export async function startPgBouncer(
  databaseUrl: string,
  changes: Record<string, string | number> = {},
): Promise<PgBouncer> {
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-pgbouncer-'));
  const command = await providePgBouncer(path.join(folder, 'apt.log'));
  const port = await freePort();
  const url = new URL(databaseUrl);
  const settings = {
    listen_addr: '127.0.0.1',
    listen_port: port,
    unix_socket_dir: '',
    auth_type: 'scram-sha-256',
    auth_file: 'users.txt',
    pool_mode: 'transaction',
    server_login_retry: 1,
    // Successive transactions get different sessions, so that anything that relies on a session fails.
    server_round_robin: 1,
    ...changes,
  };
  const lines = [
    '[databases]',
    `${url.pathname.slice(1)} = host=${url.hostname} port=${url.port}`,
    '[pgbouncer]',
    ...Object.entries(settings).map(([name, value]) => `${name} = ${value}`),
  ];
  writeFileSync(path.join(folder, 'pgbouncer.ini'), `${lines.join('\n')}\n`);
  writeFileSync(path.join(folder, 'users.txt'), `"${url.username}" "${url.password}"\n`);
  // Like Postgres, it refuses to run as root.
  const user = postgresAccount();
  if (user) chownSync(folder, user.uid, user.gid);
  const logFile = path.join(folder, 'pgbouncer.log');
  const server = new SupervisedProcess(
    {
      name: 'pgbouncer',
      launch: () =>
        Promise.resolve({ command, args: ['pgbouncer.ini'], env: {}, cwd: folder, logFile, ...(user ? { user } : {}) }),
      isReady: () => greets(port, sslRequest, /^N/),
      ports: [port],
      readyWithinMs: 20_000,
      stopSignal: 'SIGKILL', // It has no data.
      stopWithinMs: 1_000,
    },
    () => undefined,
  );
  await server.start();
  url.port = String(port);
  return {
    url: url.toString(),
    kill: () => void process.kill(server.pid!, 'SIGKILL'),
    stop: async () => {
      await server.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

async function providePgBouncer(logName: string): Promise<string> {
  const find = (): string | undefined => findBinary(loadToolsConfig().PATH, 'pgbouncer');
  if (find() === undefined && canInstall()) {
    await install(['pgbouncer'], logName);
  }
  const found = find();
  if (!found) throw new Error('missing on this machine: pgbouncer; install it, or run as root on Debian or Ubuntu');
  return found;
}

import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';

import { loadToolsConfig } from '../../../tools/local-platform/src/config.js';
import { postgresAccount } from '../../../tools/local-platform/src/infra/postgres-data-dir.js';
import { postgresServer } from '../../../tools/local-platform/src/infra/postgres-server.js';
import { findPostgresDir } from '../../../tools/local-platform/src/process/find-binary.js';
import { SupervisedProcess } from '../../../tools/local-platform/src/process/supervised-process.js';
import type { Platform } from '../platform.js';

/** The address of the same database on another port. */
export const onPort = (url: string, port: number): string => Object.assign(new URL(url), { port: String(port) }).href;

/** Starts a streaming standby of a platform's private Postgres. Stop it before the platform. */
export async function startStandby({ run, stateDir, logDir }: Platform, port: number): Promise<SupervisedProcess> {
  const binDir = findPostgresDir(loadToolsConfig().PATH);
  if (!binDir) throw new Error('the programs of Postgres were not found');
  const dataDir = path.join(stateDir, 'standby');
  await promisify(execFile)(path.join(binDir, 'pg_basebackup'), [
    `--dbname=${run.postgres.url}`,
    `--pgdata=${path.join(dataDir, 'data')}`,
    '--write-recovery-conf',
    '--checkpoint=fast',
    '--no-sync',
  ]);
  const { username: user, password, pathname } = new URL(run.postgres.url);
  const runAs = postgresAccount();
  const logFile = path.join(logDir, 'standby.log');
  const options = { binDir, port, user, password, database: pathname.slice(1), dataDir, logFile, env: {} };
  const standby = new SupervisedProcess(postgresServer({ ...options, ...(runAs ? { runAs } : {}) }), () => undefined);
  await standby.start();
  return standby;
}

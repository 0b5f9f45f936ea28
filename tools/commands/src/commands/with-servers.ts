import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';

import { loadToolsConfig } from '@floodgate/local-platform/config.js';
import { readRunningInfra } from '@floodgate/local-platform/infra/infra-file.js';
import { PrivateInfra, type InfraOptions, type InfraUrls } from '@floodgate/local-platform/infra/private-infra.js';
import { loadSecrets } from '@floodgate/local-platform/infra/secrets.js';
import { identify } from '@floodgate/local-platform/process/process-identity.js';
import { noteTrouble } from '@floodgate/local-platform/process/supervised-process.js';
import { floodgateDir } from '@floodgate/local-platform/supervisor/clone-platform.js';
import { aborted, type CommandContext } from './command.js';

/** Only test runs, chaos and bench make folders with such names. */
const testDirPattern = /^test-(\d+)-(?:servers|platforms|chaos|bench|logs|e2e-[0-9a-f]{12})$/;
/** Logs stay for this long, so that the next command of `.ci/run` does not remove those of a failed test. */
const logsKeptMs = 3_600_000;

/** The servers from the environment variables, or those of `npm run infra` in this clone; null: none. */
export function serversAtHand(): InfraUrls | null {
  const { TEST_REDIS_URL, TEST_AMQP_URL, TEST_DATABASE_URL } = loadToolsConfig();
  if (!TEST_REDIS_URL || !TEST_AMQP_URL || !TEST_DATABASE_URL) return readRunningInfra();
  return { redis: TEST_REDIS_URL, rabbitmq: TEST_AMQP_URL, postgres: TEST_DATABASE_URL };
}

/**
 * Runs `use` with the existing servers, or else with private ones, which are removed afterwards. `ready` waits for them, and
 * throws if they do not start.
 */
export async function withServers<T>(
  { note, stop }: CommandContext,
  existing: InfraUrls | null,
  use: (ready: () => Promise<InfraUrls>) => Promise<T>,
): Promise<T> {
  if (existing) return await use(() => Promise.resolve(existing));
  const stateDir = path.join(floodgateDir(), `test-${process.pid}-servers`);
  mkdirSync(stateDir, { recursive: true, mode: 0o700 });
  const infra = privateServers(stateDir, note, noteTrouble(note), { isTemporary: true });
  const starting = infra.start();
  starting.catch(() => undefined); // Awaited by `ready`.
  try {
    return await use(async () => {
      await Promise.race([starting, aborted(stop)]);
      return infra.urls;
    });
  } finally {
    await infra.stop();
    rmSync(stateDir, { recursive: true, force: true });
  }
}

/** Three private servers with their data and logs in this folder. They are not started yet. */
export function privateServers(
  stateDir: string,
  note: InfraOptions['note'],
  onEvent: InfraOptions['onEvent'],
  options: Pick<InfraOptions, 'isTemporary'> = {},
): PrivateInfra {
  const logDir = path.join(stateDir, 'logs');
  const passwords = loadSecrets(stateDir);
  return new PrivateInfra({ stateDir, logDir, config: loadToolsConfig(), passwords, note, onEvent, ...options });
}

/** Removes the data of earlier test runs that were killed or had failures. */
export function removeDeadTestDirs(): void {
  mkdirSync(floodgateDir(), { recursive: true, mode: 0o700 });
  for (const name of readdirSync(floodgateDir())) {
    const pid = testDirPattern.exec(name)?.[1];
    if (!pid || identify(Number(pid))) continue;
    const folder = path.join(floodgateDir(), name);
    const changedAtMs = statSync(folder, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (/-(?:e2e-|logs)/.test(name) && Date.now() - changedAtMs < logsKeptMs) continue;
    rmSync(folder, { recursive: true, force: true });
  }
}

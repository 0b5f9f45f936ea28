import { readFileSync } from 'node:fs';
import path from 'node:path';

import { loadSecrets, type Secrets } from '../../tools/local-platform/src/infra/secrets.js';
import type { ServerName } from '../../tools/local-platform/src/infra/server-programs.js';
import type { RunFile } from '../../tools/local-platform/src/supervisor/run-file.js';
import {
  sharedSettings,
  startTestPlatform,
  withRetryDelays,
  type AppEnv,
  type PlatformData,
} from '../../tools/local-platform/src/supervisor/test-platform.js';
import { infraUrls, type TestInfra } from './infra.js';

/** The run file of a test platform. Its Redis is not shared, so it has a process id, and tests can kill it. */
export type TestRun = RunFile & { redis: { url: string; pid: number } };

/** A complete platform that the real supervisor has started. */
export interface Platform {
  /** The current content of run.json. Process ids change after a restart. */
  readonly run: TestRun;
  readonly namespace: string;
  /** The folder with its secrets and data. */
  readonly stateDir: string;
  /** The folder with one log file per process. After a failure it is kept until the next test run. */
  readonly logDir: string;
  /** Call this at the end of a test file. A shared platform continues to run; another one is stopped, and its data is removed. */
  stop(): Promise<void>;
}

/** A platform for one test file only. The tests may kill its processes. */
export interface OwnPlatform extends Platform {
  /** Runs `rabbitmqctl` on the private broker, if `changes.privateServers` names it. */
  controlBroker(...args: string[]): Promise<void>;
}

export interface PlatformChanges {
  /** Shorter delays, in milliseconds, before failed messages are delivered again. */
  readonly retryDelaysMs?: readonly number[];
  /** Returns additional environment variables for each service. `urls` has the addresses of the servers. */
  readonly serviceEnv?: (urls: TestInfra, stateDir: string) => Promise<AppEnv>;
  /** The data that the platform starts with. Without this option it starts empty. */
  readonly data?: PlatformData;
  /** The folder of the built services. Without this option it is this checkout's. */
  readonly distDir?: string;
  /** Starts a second sandbox provider, `sandbox-2`. */
  readonly secondSandbox?: boolean;
  /** Alipay and WeChat Pay, as the sandbox fakes them. */
  readonly wallets?: boolean;
  /** Starts a mailbox (`run.mailbox`), and lets buyers log in by mail. */
  readonly mailbox?: boolean;
  /** Starts the private broker with its management page and its metrics. */
  readonly brokerPages?: boolean;
  /** Servers that this platform does not share, for tests that kill or stop them. It never shares Redis. */
  readonly privateServers?: readonly Exclude<ServerName, 'redis'>[];
}

/**
 * Returns the platform that the test files of this Jest worker use one after the other. It has the {@link sharedSettings}. Each file
 * must use its own sales and accounts, and restore switches, triggers and channels. If the test command has started no shared
 * platform, a new one is started for this file.
 */
export async function sharedPlatform(): Promise<Platform> {
  const { TEST_PLATFORMS: folder, JEST_WORKER_ID: worker = '1' } = process.env;
  if (!folder) return startPlatform({ serviceEnv: (_urls, stateDir) => Promise.resolve(sharedSettings(stateDir)) });
  const read = (): Omit<Platform, 'stop'> =>
    JSON.parse(readFileSync(path.join(folder, `${worker}.json`), 'utf8')) as Omit<Platform, 'stop'>;
  const { namespace, stateDir, logDir } = read();
  return {
    get run() {
      return read().run;
    },
    namespace,
    stateDir,
    logDir,
    stop: () => Promise.resolve(),
  };
}

/** The secrets of a platform that tests need, such as API keys. */
export const secretsOf = ({ stateDir }: Platform): Secrets => loadSecrets(stateDir);

/** Starts a platform for one test file, because it kills processes or needs special settings. */
export async function startPlatform(changes: PlatformChanges = {}): Promise<OwnPlatform> {
  const own = changes.privateServers ?? [];
  const shared = own.length === 2 ? null : infraUrls();
  const { platform, namespace, stateDir, logDir, stop } = await startTestPlatform({
    ...(changes.data ? { data: changes.data } : {}),
    ...(changes.distDir ? { distDir: changes.distDir } : {}),
    secondSandbox: changes.secondSandbox ?? false,
    wallets: changes.wallets ?? false,
    mailbox: changes.mailbox ?? false,
    brokerPages: changes.brokerPages ?? false,
    shared: {
      ...(shared && !own.includes('postgres') ? { postgres: shared.databaseUrl } : {}),
      ...(shared && !own.includes('rabbitmq') ? { rabbitmq: shared.amqpUrl } : {}),
    },
    overrides: async ({ redis, rabbitmq, postgres }, folder) => {
      const urls = { redisUrl: redis, amqpUrl: rabbitmq, databaseUrl: postgres };
      const env = (await changes.serviceEnv?.(urls, folder)) ?? {};
      return changes.retryDelaysMs ? withRetryDelays(env, changes.retryDelaysMs) : env;
    },
  });
  return {
    get run() {
      return platform.run as TestRun;
    },
    namespace,
    stateDir,
    logDir,
    controlBroker: (...args) => platform.controlBroker(...args),
    stop,
  };
}

import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { inPostgres } from '@floodgate/local-platform/infra/in-servers.js';

import type { QueryResultRow } from 'pg';

import type { ServerName } from '@floodgate/local-platform/infra/server-programs.js';
import { signalIfRunning } from '@floodgate/local-platform/process/owned-process.js';
import { Pauses } from '@floodgate/scenario/buyers/pauses.js';
import { Platform } from '@floodgate/local-platform/supervisor/platform.js';
import type { AppName, ServiceName } from '@floodgate/local-platform/supervisor/services.js';
import type { ChaosVerdict } from './chaos-verdict.js';
import { Clocks } from './clocks.js';
import { Crashes } from './crashes.js';
import { allApps } from './faults.js';
import { ThreadedProxy } from './threaded-proxy.js';

/** A proxy between the services and each server, which can break or delay connections. */
export type Links = Readonly<Record<ServerName, ThreadedProxy>>;

/** The longest delay before a killed process is started again. Short, because processes are killed on purpose here. */
const backoffMaxMs = 100;
const dataNames = ['postgres', 'redis', 'rabbitmq', 'sandbox', 'secrets.json', 'crashes', 'clocks'];
const livezTimeoutMs = 2_000;
/** Delays between retries of a message. Short, so that messages that met a fault finish within the run. */
const retryDelaysMs = '250,1000,3000,5000';
/** The provider sometimes captures a closed payment, repeats a callback, or drops a response. */
const misbehaviour = {
  captureAfterClose: 0.6,
  captureAfterCloseMs: 600,
  repeatCallback: 0.05,
  repeatTimes: 2,
  loseReply: 0.02,
};

export interface ArenaOptions {
  /** For data and logs. Data is removed afterwards, logs only after a valid run. */
  readonly stateDir: string;
  readonly signal: AbortSignal;
  /** Aborted to skip the orderly shutdown. */
  readonly hurry?: AbortSignal;
  readonly note: (line: string) => void;
  /** Starts a mailbox for the buyers' emails. */
  readonly mailbox?: boolean;
}

/** Gives `play` an arena to start, and stops and removes it afterwards. When `signal` aborts, the arena's sleeps end. */
export async function withArena<Report extends { verdict: ChaosVerdict }>(
  { stateDir, signal, hurry, note, mailbox = false }: ArenaOptions,
  seed: number,
  play: (arena: Arena) => Promise<Report>,
): Promise<Report> {
  mkdirSync(stateDir, { recursive: true, mode: 0o700 });
  const arena = new Arena(stateDir, seed, note, mailbox);
  const stop = (): void => arena.pauses.stop();
  if (signal.aborted) stop();
  signal.addEventListener('abort', stop, { once: true });
  hurry?.addEventListener('abort', () => arena.platform.killNow(), { once: true });
  let report: Report | undefined;
  try {
    report = await play(arena);
    return report;
  } finally {
    signal.removeEventListener('abort', stop);
    await arena.stop();
    const parts = report?.verdict === 'valid' ? [stateDir] : dataNames.map((name) => path.join(stateDir, name));
    for (const part of parts) rmSync(part, { recursive: true, force: true });
  }
}

/** A platform with its own servers, and the means to cause faults in it. */
export class Arena {
  readonly namespace = 'chaos';
  readonly pauses = new Pauses();
  readonly platform: Platform;
  readonly crashes: Crashes;
  readonly clocks: Clocks;
  links!: Links;

  constructor(
    readonly stateDir: string,
    seed: number,
    note: (line: string) => void,
    mailbox: boolean,
  ) {
    const crashDir = path.join(stateDir, 'crashes');
    this.clocks = new Clocks(path.join(stateDir, 'clocks'));
    this.platform = new Platform({
      stateDir,
      logDir: path.join(stateDir, 'logs'),
      namespace: this.namespace,
      mode: 'test',
      backoffMaxMs,
      note,
      mailbox,
      overrides: async (urls) => {
        const links = {
          redis: new ThreadedProxy(urls.redis),
          rabbitmq: new ThreadedProxy(urls.rabbitmq),
          postgres: new ThreadedProxy(urls.postgres),
        };
        await Promise.all(Object.values(links).map((link) => link.start()));
        this.links = links;
        return Object.fromEntries(
          allApps.map((app) => [
            app,
            { ...environmentOf(app, links, crashDir, seed), ...this.clocks.environmentOf(app) },
          ]),
        );
      },
    });
    this.crashes = new Crashes(crashDir, (name) => this.platform.pidOf(name as AppName));
  }

  get redisDir(): string {
    return path.join(this.stateDir, 'redis');
  }

  async start(): Promise<void> {
    await this.platform.start();
    const { redis, rabbitmq, postgres } = this.platform.run;
    if (!redis.pid || !rabbitmq.pid || !postgres.pid)
      throw new Error('chaos needs servers of its own to break: unset REDIS_URL, AMQP_URL and DATABASE_URL');
  }

  /** Runs a statement in Postgres directly, not through the proxy. */
  async query<Row extends QueryResultRow>(statement: string): Promise<Row[]> {
    return (await inPostgres(this.platform.run.postgres.url, (database) => database.query<Row>(statement))).rows;
  }

  /** Sends a signal to a service or server. Ignores a process that has already ended. */
  signal(name: AppName | ServerName, signal: NodeJS.Signals): void {
    signalIfRunning(this.platform.pidOf(name), signal);
  }

  /** Ends a process with a signal, and waits until its replacement is ready. */
  async end(name: AppName | ServerName, signal: NodeJS.Signals): Promise<void> {
    const before = this.platform.pidOf(name);
    this.signal(name, signal);
    await this.replaced(name, before);
  }

  async replaced(name: AppName | ServerName, before: number): Promise<void> {
    while (this.platform.pidOf(name) === before && !this.pauses.stopped) await this.pauses.sleep(10);
    await this.platform.untilReady(name);
  }

  /** Ends a process with a signal, and waits until its replacement answers /livez. It may not be ready yet. */
  async endAndRevive(name: ServiceName, signal: NodeJS.Signals): Promise<void> {
    const before = this.platform.pidOf(name);
    this.signal(name, signal);
    while (!this.pauses.stopped && (this.platform.pidOf(name) === before || !(await this.isAlive(name))))
      await this.pauses.sleep(50);
  }

  /** Repairs all links, continues frozen processes, corrects all clocks, and waits until everything is ready. */
  async heal(): Promise<void> {
    const names: (AppName | ServerName)[] = ['redis', 'rabbitmq', 'postgres', ...allApps];
    for (const link of Object.values(this.links)) await link.change('accept', 'release', { delayMs: 0 });
    for (const name of names) this.signal(name, 'SIGCONT');
    for (const name of names) await this.platform.untilReady(name);
    for (const app of allApps) await this.clocks.set(app, 0);
  }

  private async isAlive(name: ServiceName): Promise<boolean> {
    const service = this.platform.run.services.find((one) => one.name === name)!;
    try {
      const response = await fetch(`${service.internalUrl}/livez`, { signal: AbortSignal.timeout(livezTimeoutMs) });
      await response.arrayBuffer();
      return response.status === 200;
    } catch {
      return false; // Not listening yet.
    }
  }

  async stop(): Promise<void> {
    for (const link of Object.values(this.links ?? {})) await link.change('release');
    await this.platform.stop();
    await Promise.all(Object.values(this.links ?? {}).map((link) => link.stop()));
  }
}

function environmentOf(app: AppName, links: Links, crashDir: string, seed: number): Record<string, string> {
  const common = { CRASH_DIR: crashDir, RETRY_DELAYS_MS: retryDelaysMs };
  switch (app) {
    case 'sandbox-payment':
      return { CRASH_DIR: crashDir, SANDBOX_MISBEHAVIOUR: JSON.stringify({ seed: seed >>> 0, ...misbehaviour }) };
    case 'gateway':
      return { ...common, AMQP_URL: links.rabbitmq.url };
    case 'seckill':
      return { ...common, AMQP_URL: links.rabbitmq.url, REDIS_URL: links.redis.url };
    default:
      return {
        ...common,
        AMQP_URL: links.rabbitmq.url,
        DATABASE_URL: links.postgres.url,
        ...(app === 'promotion' ? { SALE_LANES: '2' } : {}),
      };
  }
}

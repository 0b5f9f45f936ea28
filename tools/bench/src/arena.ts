import { spawn } from 'node:child_process';
import path from 'node:path';

import { Redis } from 'ioredis';
import { Client } from 'pg';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { loadSecrets } from '@floodgate/local-platform/infra/secrets.js';
import { greets } from '@floodgate/local-platform/process/greeting.js';
import { exitCodeOf } from '@floodgate/local-platform/process/owned-process.js';
import { noteTrouble, SupervisedProcess } from '@floodgate/local-platform/process/supervised-process.js';
import { Platform, type PlatformOptions } from '@floodgate/local-platform/supervisor/platform.js';
import { localUrl, serviceNames, type ServiceName } from '@floodgate/local-platform/supervisor/services.js';
import { freePort } from '@floodgate/platform/ports';
import { otherFloodgate } from './comparisons/between-versions.js';
import type { Arena } from './comparisons/comparison.js';
import { OtherVersion, type NodeOptions } from './other-version.js';
import { FloodgateSubject } from './subjects/floodgate-subject.js';
import { FloorSubject } from './subjects/floor-subject.js';
import { OwnShopSubject } from './subjects/own-shop-subject.js';
import { PeerSubject } from './subjects/peer-subject.js';
import type { Subject } from './subjects/subject.js';

const peerNames = ['tutorial', 'tuned'] as const;
const peerRoles = ['gateway', 'seckill', 'order'] as const;
const readyWithinMs = 60_000;
const stopWithinMs = 5_000;

/** The service to profile, and the folder for its profile. */
export interface Profile {
  readonly service: ServiceName;
  readonly folder: string;
}

interface ArenaOptions {
  readonly stateDir: string;
  /** A service whose CPU profile is written to a folder when it ends; null: none. */
  readonly profile: Profile | null;
  /** The built services to measure. */
  readonly distDir: string;
  /** The built services of another version, which is measured instead of the peers; null: none. */
  readonly otherDist: string | null;
  /** The names of all measured subjects. Other peers are not started. */
  readonly subjects: readonly string[];
  /** The notification service's settings for email. */
  readonly mail: Readonly<Record<string, string>>;
  readonly node: NodeOptions;
  readonly note: (line: string) => void;
}

/**
 * Runs all measured subjects: the platform with production settings, the floor, and either other designs (the peers), which use the
 * platform's servers, or another version of the platform, which has its own.
 */
export class BenchArena implements Arena {
  /** Exists after the start. */
  floodgate!: FloodgateSubject;
  readonly other: OtherVersion | null;
  private readonly platform: Platform;
  private readonly subjects = new Map<string, Subject>();
  private readonly processes: SupervisedProcess[] = [];
  private redis: Redis | null = null;
  private database: Client | null = null;

  constructor(private readonly options: ArenaOptions) {
    const { stateDir, profile, distDir, otherDist, mail, node, note } = options;
    const overrides = productionSettings(null, mail);
    this.other = otherDist === null ? null : new OtherVersion({ stateDir, distDir: otherDist, overrides, node, note });
    this.platform = new Platform({
      stateDir,
      logDir: path.join(stateDir, 'logs'),
      namespace: 'bench',
      mode: 'test',
      distDir,
      ...node,
      note,
      overrides: async (urls) => {
        await this.beforeServices();
        return productionSettings(profile, mail)(urls);
      },
    });
  }

  /** @throws if a process does not start, or if the servers were started by others and cannot be measured */
  async start(): Promise<void> {
    const built = this.buildPeers();
    built.catch(() => undefined); // Awaited below.
    await this.platform.start();
    const { redis, postgres } = this.platform.run;
    await built;
    this.redis = new Redis(redis.url);
    this.database = new Client({ connectionString: postgres.url });
    await this.database.connect();
    this.floodgate = new FloodgateSubject(this.platform, this.database, path.dirname(this.options.distDir));
    this.subjects.set('floodgate', this.floodgate);
    this.subjects.set('own-shop', new OwnShopSubject(this.floodgate));
    this.subjects.set('floor', await this.startFloor());
    if (this.other) {
      await this.other.untilReady(this.subject('floor'));
      this.subjects.set(otherFloodgate, this.other.floodgate);
      return;
    }
    const peers = peerNames.filter((name) => this.options.subjects.includes(name));
    for (const peer of await Promise.all(peers.map((name) => this.startPeer(name)))) this.subjects.set(peer.name, peer);
  }

  subject(name: string): Subject {
    const found = this.subjects.get(name);
    if (!found) throw new Error(`there is no subject ${name}`);
    return found;
  }

  get servers(): Arena['servers'] {
    return this.floodgate.servers;
  }

  /** Kills both platforms at once. */
  killNow(): void {
    this.other?.killNow();
    this.platform.killNow();
  }

  async stop(): Promise<void> {
    await this.floodgate?.close();
    await Promise.all(this.processes.map((one) => one.stop()));
    this.redis?.disconnect();
    await this.database?.end();
    await Promise.all([this.platform.stop(), this.other?.stop()]);
  }

  /**
   * Called when the servers are ready. The services of both versions start at the same moment, so that their periodic jobs fall into
   * the same rounds.
   */
  private async beforeServices(): Promise<void> {
    const { redis, rabbitmq, postgres } = this.platform.run;
    if (!redis.pid || !rabbitmq.pid || !postgres.pid)
      throw new Error('the bench needs servers of its own to measure: unset REDIS_URL, AMQP_URL and DATABASE_URL');
    await this.other?.begin();
  }

  private async startPeer(name: string): Promise<PeerSubject> {
    const { redis, rabbitmq, postgres, sandboxPayment } = this.platform.run;
    const port = await freePort();
    const started = await Promise.all(
      peerRoles.map((role) =>
        this.startProcess(
          `${name}-${role}`,
          {
            PEER: name,
            PORT: String(port),
            REDIS_URL: redis.url,
            AMQP_URL: rabbitmq.url,
            DATABASE_URL: postgres.url,
            SANDBOX_URL: sandboxPayment.url,
            SANDBOX_API_KEY: loadSecrets(this.options.stateDir).sandboxApiKey,
          },
          role === 'gateway' ? port : null,
        ),
      ),
    );
    const own = Object.fromEntries(peerRoles.map((role, index) => [role, started[index]!]));
    const peer = new PeerSubject(
      name,
      { ...own, redis: redis.pid!, rabbitmq: rabbitmq.pid!, postgres: postgres.pid! },
      new URL(localUrl(port)),
      { redis: this.redis!, database: this.database! },
    );
    await peer.untilReady();
    return peer;
  }

  private async startFloor(): Promise<FloorSubject> {
    const port = await freePort();
    return new FloorSubject(
      { floor: await this.startProcess('floor', { PORT: String(port) }, port) },
      new URL(localUrl(port)),
    );
  }

  /** @param port the port that must answer before the process counts as started; null: not checked */
  private async startProcess(name: string, env: Record<string, string>, port: number | null): Promise<number> {
    const started = new SupervisedProcess(
      {
        name,
        launch: () =>
          Promise.resolve({
            command: process.execPath,
            args: [path.join(repositoryRoot(), 'dist', 'load', `${name}.js`)],
            env: { NODE_ENV: 'production', ...env },
            logFile: path.join(this.options.stateDir, 'logs', `${name}.log`),
          }),
        isReady: () => (port === null ? Promise.resolve(true) : greets(port, 'GET /early HTTP/1.0\r\n\r\n', /^HTTP/)),
        readyWithinMs,
        stopSignal: 'SIGTERM',
        stopWithinMs,
      },
      noteTrouble(this.options.note),
    );
    this.processes.push(started);
    await started.start();
    return started.lastPid;
  }

  private async buildPeers(): Promise<void> {
    const root = repositoryRoot();
    const rolldown = path.join(root, 'node_modules', 'rolldown', 'bin', 'cli.mjs');
    const args = [rolldown, '-c', path.join(root, 'tools/bench/programs/rolldown.config.mjs')];
    const code = await exitCodeOf(spawn(process.execPath, args, { cwd: '/', stdio: ['ignore', 'ignore', 'inherit'] }));
    if (code !== 0) throw new Error(`the peers could not be built (exit ${String(code)})`);
  }
}

/** The settings that differ from those of other local platforms: the ones for production, and the profiler of one service. */
function productionSettings(
  profile: Profile | null,
  mail: ArenaOptions['mail'],
): NonNullable<PlatformOptions['overrides']> {
  const variables = (name: ServiceName): Record<string, string> => ({
    NODE_ENV: 'production',
    ...(name === 'gateway' ? { DEV_LOGIN: 'false', CORS_ORIGINS: '' } : {}),
    ...(name === 'order' ? { TEST_PAYMENTS: 'true' } : {}),
    ...(name === 'notification' ? mail : {}),
    // In production, promotion publishes no queue without email, which most benchmarks leave out.
    ...(name === 'promotion' ? { SALE_LANES: '8', NODE_ENV: 'development' } : {}),
    ...(name === profile?.service ? { NODE_OPTIONS: `--cpu-prof --cpu-prof-dir=${profile.folder}` } : {}),
  });
  return () => Promise.resolve(Object.fromEntries(serviceNames.map((name) => [name, variables(name)])));
}

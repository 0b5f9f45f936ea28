import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import path from 'node:path';

import { floodgateDir } from '@floodgate/local-platform/config.js';
import { deleteNamespace } from '@floodgate/local-platform/infra/delete-namespace.js';
import { inPostgres } from '@floodgate/local-platform/infra/in-servers.js';
import type { InfraUrls } from '@floodgate/local-platform/infra/private-infra.js';
import { loadSecrets } from '@floodgate/local-platform/infra/secrets.js';
import { greets } from '@floodgate/local-platform/process/greeting.js';
import {
  noteTrouble,
  SupervisedProcess,
  type ServerSpec,
} from '@floodgate/local-platform/process/supervised-process.js';
import { onlyHere } from '@floodgate/local-platform/supervisor/reach.js';
import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import {
  localUrl,
  nodeFlagsOf,
  serviceEnvironment,
  serviceNames,
  type PlatformPorts,
  type ServiceName,
} from '@floodgate/local-platform/supervisor/services.js';
import { BrokerNames } from '@floodgate/platform';
import { freePort } from '@floodgate/platform/ports';
import type { Arena } from '../comparisons/comparison.js';
import type { Roots } from '../process-cpu.js';
import { formCluster, redisMaster } from './redis-masters.js';

/** How many of each there are. The other services always have one instance. */
export type Layout = Readonly<Record<'gateway' | 'seckill' | 'order' | 'redis' | 'lanes', number>>;

/** A platform with several instances of its services. It has its own Redis Cluster, and uses the arena's Postgres and RabbitMQ. */
export class Fleet {
  readonly gatewayUrls: string[] = [];
  private readonly namespace = `fleet_${randomBytes(4).toString('hex')}`;
  private readonly processes: SupervisedProcess[] = [];
  private readonly dataDir: string;
  private readonly logDir: string;
  private urls!: InfraUrls;

  private constructor(
    private readonly arena: Arena,
    private readonly note: (line: string) => void,
  ) {
    this.dataDir = path.join(arena.floodgate.stateDir, this.namespace);
    this.logDir = path.join(arena.floodgate.stateDir, 'logs');
  }

  /** Starts a fleet, lets `use` measure it, and removes it with all its data. */
  static async run<T>(
    arena: Arena,
    layout: Layout,
    note: (line: string) => void,
    use: (fleet: Fleet) => Promise<T>,
  ): Promise<T> {
    const fleet = new Fleet(arena, note);
    try {
      await fleet.start(layout);
      return await use(fleet);
    } finally {
      await fleet.remove();
    }
  }

  /** Its processes, with names such as `gateway-2`, and the two shared servers. */
  get roots(): Roots {
    const { postgres, rabbitmq } = this.arena.servers;
    const own = Object.fromEntries(this.processes.map(({ spec, lastPid }) => [spec.name, lastPid]));
    return { ...own, rabbitmq: rabbitmq.pid, postgres: postgres.pid };
  }

  /** For the staff, who use the first gateway. */
  get runFile(): RunFile {
    return { ...this.arena.floodgate.run, gatewayUrl: this.gatewayUrls[0]! };
  }

  /** The units of a sale that Postgres has put into orders. */
  orderedUnits(saleId: string): Promise<number> {
    const sql = 'SELECT sum(held + sold)::int AS units FROM orders.lane_item WHERE sale_id = $1';
    return inPostgres(this.urls.postgres, async (client) => Number((await client.query(sql, [saleId])).rows[0]!.units));
  }

  private async start(layout: Layout): Promise<void> {
    const { postgres, rabbitmq } = this.arena.servers;
    await inPostgres(postgres.url, (client) => client.query(`CREATE DATABASE ${this.namespace}`));
    const password = randomBytes(16).toString('hex');
    const masters = await Promise.all(
      namesOf('redis', layout.redis).map((name) => redisMaster(name, password, this.dataDir, this.logDir)),
    );
    await this.startAll(masters.map(({ spec }) => spec));
    await formCluster(masters);
    const database = Object.assign(new URL(postgres.url), { pathname: `/${this.namespace}` });
    this.urls = { redis: masters[0]!.url, rabbitmq: rabbitmq.url, postgres: database.href };
    const counts: Partial<Record<string, number>> = layout;
    const specs = serviceNames.flatMap((service) =>
      namesOf(service, counts[service] ?? 1).map((name) => this.specOf(service, name, layout.lanes)),
    );
    await this.startAll(await Promise.all(specs));
  }

  private async startAll(specs: readonly ServerSpec[]): Promise<void> {
    const added = specs.map((spec) => new SupervisedProcess(spec, noteTrouble(this.note)));
    this.processes.push(...added);
    await Promise.all(added.map((one) => one.start()));
  }

  private async specOf(service: ServiceName, name: string, lanes: number): Promise<ServerSpec> {
    const { checkout, run, stateDir } = this.arena.floodgate;
    const [gateway, internalPort] = [await freePort(), await freePort()];
    if (service === 'gateway') this.gatewayUrls.push(localUrl(gateway));
    const internal = { [service]: internalPort } as PlatformPorts['internal'];
    // The broker stays up, so the services need no HTTP fallback.
    const { FALLBACK_URLS: _, ...usual } = serviceEnvironment(service, {
      urls: this.urls,
      ports: { gateway, sandbox: Number(new URL(run.sandboxPayment.url).port), internal },
      secrets: loadSecrets(stateDir),
      namespace: this.namespace,
      stateDir,
      mode: 'test',
      logLevel: 'info',
      reach: onlyHere,
    });
    const env = {
      ...usual,
      NODE_ENV: 'production',
      NODE_COMPILE_CACHE: path.join(floodgateDir(), 'compiled'),
      ...(service === 'gateway' && { DEV_LOGIN: 'false', CORS_ORIGINS: '' }),
      ...(service === 'order' && { TEST_PAYMENTS: 'true' }),
      // In production, promotion publishes no queue without email.
      ...(service === 'promotion' && { SALE_LANES: String(lanes), NODE_ENV: 'development' }),
      ...(service === 'seckill' && { REDIS_CLUSTER: 'true' }),
    };
    const args = [...nodeFlagsOf(service), path.join(checkout, 'dist', service, 'main.js')];
    const logFile = path.join(this.logDir, `${name}.log`);
    return {
      name,
      launch: () => Promise.resolve({ command: process.execPath, args, env, logFile }),
      isReady: () => greets(internalPort, 'GET /readyz HTTP/1.0\r\n\r\n', /^HTTP\S+ 200/),
      readyWithinMs: 90_000,
      // Its data is about to be deleted.
      stopSignal: 'SIGKILL',
      stopWithinMs: 5_000,
    };
  }

  private async remove(): Promise<void> {
    const { postgres, rabbitmq } = this.arena.servers;
    await Promise.all(this.processes.map((one) => one.stop()));
    rmSync(this.dataDir, { recursive: true, force: true });
    await inPostgres(postgres.url, (client) => client.query(`DROP DATABASE IF EXISTS ${this.namespace} WITH (FORCE)`));
    await deleteNamespace(rabbitmq.url, new BrokerNames(this.namespace));
  }
}

const namesOf = (kind: string, count: number): string[] =>
  Array.from({ length: count }, (_, nth) => `${kind}-${nth + 1}`);

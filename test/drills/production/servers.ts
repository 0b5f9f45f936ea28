import { randomBytes } from 'node:crypto';
import { chownSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Client } from 'pg';
import { loadToolsConfig } from '../../../tools/local-platform/src/config.js';
import { postgresAccount, postgresDataDir } from '../../../tools/local-platform/src/infra/postgres-data-dir.js';
import { postgresServer } from '../../../tools/local-platform/src/infra/postgres-server.js';
import { providePrograms } from '../../../tools/local-platform/src/infra/server-programs.js';
import { searchPath } from '../../../tools/local-platform/src/process/find-binary.js';
import { SupervisedProcess } from '../../../tools/local-platform/src/process/supervised-process.js';
import { ofKind, type Manifest } from '../../deploy/manifests.js';
import { BrokerCluster } from '../../support/servers/broker-cluster.js';
import type { RenderedSecrets, Secret } from './rendered-secrets.js';

export interface ServerAddresses {
  readonly brokers: readonly string[];
  readonly postgres: string;
}

const superuser = { user: 'postgres', password: randomBytes(24).toString('hex') };

/**
 * Three RabbitMQ nodes and a Postgres, with the ports, certificates and settings of the manifests. In a cluster, their operators
 * start them.
 */
export class Servers {
  private constructor(
    private readonly brokers: BrokerCluster,
    private readonly postgres: SupervisedProcess,
    private readonly admin: Client,
    private readonly secrets: RenderedSecrets,
    private readonly owner: string,
  ) {}

  /** Starts them, and tells `secrets` the first accounts. */
  static async start(
    folder: string,
    manifests: Manifest[],
    secrets: RenderedSecrets,
    addresses: ServerAddresses,
  ): Promise<Servers> {
    mkdirSync(folder);
    const [broker] = ofKind(manifests, 'RabbitmqCluster');
    const [database] = ofKind(manifests, 'Cluster');
    const certificate = secrets.of(broker.spec.tls.secretName);
    for (const [name, text] of Object.entries(certificate)) writeFileSync(path.join(folder, name), text);
    const file = (name: string): string => path.join(folder, name);
    const [brokers, postgres] = await Promise.all([
      BrokerCluster.start(folder, {
        direct: true,
        settingsOf: (node) => [
          ...settingsOf(broker),
          `listeners.ssl.1 = ${addresses.brokers[node]}:5671`,
          `ssl_options.cacertfile = ${file('ca.crt')}`,
          `ssl_options.certfile = ${file('tls.crt')}`,
          `ssl_options.keyfile = ${file('tls.key')}`,
        ],
      }),
      startPostgres(folder, database, secrets.of(database.spec.certificates.serverTLSSecret), addresses.postgres),
    ]);
    const { username, password } = new URL(brokers.address.url);
    const { owner, database: name } = database.spec.bootstrap.initdb;
    const own = randomBytes(24).toString('hex');
    const admin = await connected(addresses.postgres);
    await admin.query(`CREATE ROLE ${owner} LOGIN PASSWORD '${own}'`);
    await admin.query(`CREATE DATABASE ${name} OWNER ${owner}`);
    Object.assign(secrets.accounts, { rabbitmq: `${username}:${password}`, postgres: `${owner}:${own}` });
    return new Servers(brokers, postgres, admin, secrets, owner);
  }

  /** Adds a second account on both servers, which the services use from their next start on. */
  async addAccount(name: string, password: string): Promise<void> {
    await this.brokers.control(0, 'add_user', name, password);
    await this.brokers.control(0, 'set_permissions', name, '.*', '.*', '.*');
    await this.admin.query(`CREATE ROLE ${name} LOGIN PASSWORD '${password}' IN ROLE ${this.owner}`);
    await this.admin.query(`ALTER ROLE ${name} SET role TO ${this.owner}`); // Its new tables belong to the first account.
    const account = `${name}:${password}`;
    Object.assign(this.secrets.accounts, { rabbitmq: account, postgres: account });
  }

  /** Removes the first account, or its password. @throws if a service still uses it */
  async lockFirstAccount(): Promise<void> {
    await this.brokers.control(0, 'delete_user', new URL(this.brokers.address.url).username);
    await this.admin.query(`ALTER ROLE ${this.owner} PASSWORD '${randomBytes(24).toString('hex')}'`);
    const { rowCount } = await this.admin.query('SELECT FROM pg_stat_activity WHERE usename = $1', [this.owner]);
    if (rowCount !== 0) throw new Error(`${rowCount} connections to Postgres still use the first account`);
  }

  async stop(): Promise<void> {
    await this.admin.end();
    await Promise.all([this.brokers.stop(), this.postgres.stop()]);
  }
}

/** The lines of the manifest, without the limit for free space, because this machine's disk is not the manifest's volume. */
const settingsOf = (broker: Manifest): string[] =>
  broker.spec.rabbitmq.additionalConfig
    .split('\n')
    .filter((line: string) => line !== '' && !/^#|^disk_free_limit/.test(line));

async function startPostgres(
  folder: string,
  { spec: { postgresql } }: Manifest,
  certificate: Secret,
  host: string,
): Promise<SupervisedProcess> {
  const config = loadToolsConfig();
  const { postgresDir } = await providePrograms(['postgres'], config, folder, () => undefined);
  const runAs = postgresAccount();
  const server = postgresServer({
    ...superuser,
    binDir: postgresDir!,
    port: 5432,
    database: 'postgres',
    dataDir: postgresDataDir(folder),
    logFile: path.join(folder, 'postgres.log'),
    env: { PATH: searchPath(config.PATH), LANG: 'C.UTF-8' },
    ...(runAs ? { runAs } : {}),
  });
  const settings: Record<string, string> = {
    ...postgresql.parameters,
    listen_addresses: host,
    ssl: 'on',
    ssl_cert_file: 'tls.crt',
    ssl_key_file: 'tls.key',
  };
  const process = new SupervisedProcess(
    {
      ...server,
      launch: async () => {
        const launched = await server.launch();
        for (const name of ['tls.crt', 'tls.key']) {
          const file = path.join(postgresDataDir(folder), 'data', name);
          writeFileSync(file, certificate[name]!, { mode: 0o600 });
          if (runAs) chownSync(file, runAs.uid, runAs.gid);
        }
        const options = Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
        return { ...launched, args: [...launched.args, ...options] };
      },
      isReady: () =>
        connected(host).then(
          (client) => client.end().then(() => true),
          () => false,
        ),
    },
    () => undefined,
  );
  await process.start();
  return process;
}

async function connected(host: string): Promise<Client> {
  const client = new Client({ ...superuser, host, port: 5432, database: 'postgres' });
  client.on('error', () => undefined); // The next query fails.
  await client.connect();
  return client;
}

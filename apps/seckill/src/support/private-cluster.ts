import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { eventually, freePort } from '@floodgate/platform/testing';
import { PrivateRedis } from './private-redis.js';

const run = promisify(execFile);
/** A replica replaces a master that does not answer for this time. */
const nodeTimeoutMs = 1_000;

/**
 * A Redis Cluster for one test file, with three masters and one replica for each. Clients can connect with or without TLS. The certificate
 * is valid for the name of the nodes, `localhost`, but not for their IP address.
 */
export class PrivateCluster {
  private constructor(
    private readonly nodes: readonly PrivateRedis[],
    private readonly folder: string,
    private readonly tlsPorts: readonly number[],
  ) {}

  static async start(): Promise<PrivateCluster> {
    const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-cluster-'));
    const key = path.join(folder, 'key.pem');
    const certificate = path.join(folder, 'ca.pem');
    await run('openssl', [
      ...['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-days', '1'],
      ...['-subj', '/CN=test', '-addext', 'subjectAltName=DNS:localhost', '-keyout', key, '-out', certificate],
    ]);
    const tlsPorts = await Promise.all(Array.from({ length: 6 }, freePort));
    const args = [
      ...['--tls-cert-file', certificate, '--tls-key-file', key, '--tls-ca-cert-file', certificate],
      ...['--tls-auth-clients', 'no', '--tls-cluster', 'yes', '--tls-replication', 'yes'],
      ...['--cluster-announce-hostname', 'localhost', '--cluster-preferred-endpoint-type', 'hostname'],
      '--appendonly',
      'yes',
      '--cluster-enabled',
      'yes',
      '--cluster-node-timeout',
      String(nodeTimeoutMs),
      '--cluster-replica-validity-factor',
      '0',
      '--cluster-require-full-coverage',
      'no',
    ];
    const started = await Promise.allSettled(
      // By default, nodes talk to each other at 10,000 ports higher, where connections of other processes may be.
      tlsPorts.map(async (port) =>
        PrivateRedis.start(...args, '--tls-port', String(port), '--cluster-port', String(await freePort())),
      ),
    );
    const nodes = started.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
    const cluster = new PrivateCluster(nodes, folder, tlsPorts);
    const failed = started.find((one) => one.status === 'rejected');
    if (failed) {
      await cluster.stop();
      throw failed.reason;
    }
    await run('redis-cli', [
      '--cluster',
      'create',
      ...cluster.nodes.map(({ port }) => `127.0.0.1:${port}`),
      '--cluster-replicas',
      '1',
      '--cluster-yes',
    ]);
    await eventually(async () => {
      for (const node of cluster.nodes)
        if (!(await node.request((redis) => redis.cluster('INFO'))).includes('cluster_state:ok'))
          throw new Error('the cluster is not ready');
    }, 30_000);
    return cluster;
  }

  /** The URL of one node; clients find the others. */
  get url(): string {
    return this.nodes[0]!.url;
  }

  /** As `url`, with TLS. */
  get tlsUrl(): string {
    return `rediss://localhost:${this.tlsPorts[0]}`;
  }

  /** The file with the certificate, which clients must trust. */
  get certificateFile(): string {
    return path.join(this.folder, 'ca.pem');
  }

  /** The node at this port, which may be its port for TLS. */
  at(port: number): PrivateRedis {
    const node = this.nodes.find((one, index) => one.port === port || this.tlsPorts[index] === port);
    if (!node) throw new Error(`no node listens at ${port}`);
    return node;
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.stop()));
    rmSync(this.folder, { recursive: true });
  }
}

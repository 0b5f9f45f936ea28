import { execFileSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, type ClientHttp2Session } from 'node:http2';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { connect as connectTls, createSecureContext, type SecureContext } from 'node:tls';

import { parse } from 'yaml';

import { freePort } from '@floodgate/platform/ports';
import { loadToolsConfig, repositoryRoot } from '../config.js';
import { provideProgram } from '../infra/conda-programs.js';
import { signalIfRunning, spawnOwned } from '../process/owned-process.js';

export interface EdgeOptions {
  readonly gatewayUrl: string;
  /** The version whose configuration is used. Default: this one. */
  readonly checkout?: string;
  /** Default: the limit in the installation's Compose file. The proxy sizes itself by it, but nothing enforces it here. */
  readonly memoryBytes?: number;
  /** Further texts to replace in the configuration. */
  readonly changes?: Readonly<Record<string, string>>;
  /** Default: true, for a self-signed one. */
  readonly hasCertificate?: boolean;
}

type Ports = Readonly<Record<'https' | 'http' | 'health' | 'certificates', number>>;

export const edgeHost = 'shop.example.com';
const readyWithinMs = 30_000;

/** The proxy of the installation for one server, on loopback and without a container. Only its paths and addresses differ. */
export class InstalledEdge {
  private readonly folder = mkdtempSync(path.join(tmpdir(), 'floodgate-edge-'));
  /** Takes the place of the volume `certificates`. */
  readonly dataFolder = this.inside('data');
  private trusted: SecureContext | undefined;
  private child: ChildProcess | undefined;

  private constructor(
    readonly ports: Ports,
    readonly memoryBytes: number,
  ) {}

  static async start(options: EdgeOptions): Promise<InstalledEdge> {
    const [https, http, health, certificates] = await Promise.all([freePort(), freePort(), freePort(), freePort()]);
    const edge = new InstalledEdge(
      { https, http, health, certificates },
      options.memoryBytes ?? memoryLimits(options.checkout)['proxy']!,
    );
    try {
      edge.writeConfig(options);
      if (options.hasCertificate ?? true) edge.makeCertificate();
      await edge.launch();
      return edge;
    } catch (error) {
      await edge.stop();
      throw error;
    }
  }

  get pid(): number {
    return this.child!.pid!;
  }

  get log(): string {
    return readFileSync(this.inside('log'), 'utf8');
  }

  /** From now on, `connect` accepts only certificates of this authority. */
  trust(ca: string): void {
    this.trusted = createSecureContext({ ca });
  }

  /** Opens a connection with TLS and HTTP/2. If it fails, its requests fail. @param localAddress any address of loopback */
  connect(localAddress: string): ClientHttp2Session {
    const route = { host: '127.0.0.1', port: this.ports.https, localAddress };
    const tls = { servername: edgeHost, ALPNProtocols: ['h2'], secureContext: this.trusted };
    const session = connect(`https://${edgeHost}`, { createConnection: () => connectTls({ ...route, ...tls }) });
    return session.on('error', () => undefined);
  }

  async stop(): Promise<void> {
    if (this.child?.exitCode === null && signalIfRunning(-this.pid, 'SIGTERM')) await once(this.child, 'exit');
    rmSync(this.folder, { recursive: true, force: true });
  }

  private writeConfig({ gatewayUrl, changes, checkout }: EdgeOptions): void {
    chmodSync(this.folder, 0o755); // The workers may run as another user.
    const config = this.inside('config');
    cpSync(inDeploy('server/config/proxy', checkout), config, { recursive: true });
    cpSync(inDeploy('nginx', checkout), config, { recursive: true });
    writeFileSync(this.inside('memory.max'), String(this.memoryBytes));
    const replacements = Object.entries({
      '/tmp': this.folder,
      '/var/cache/nginx': this.folder,
      '/sys/fs/cgroup': this.folder,
      '/data/caddy': path.join(this.dataFolder, 'caddy'),
      'gateway:8080 resolve': new URL(gatewayUrl).host,
      'certificates:8082': `127.0.0.1:${this.ports.certificates}`,
      '443 ssl': `127.0.0.1:${this.ports.https} ssl`,
      'listen 80;': `listen 127.0.0.1:${this.ports.http};`,
      'listen 9180;': `listen 127.0.0.1:${this.ports.health};`,
      ...changes,
    });
    const files = readdirSync(config, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.join(entry.parentPath, entry.name));
    for (const [from, to] of replacements) {
      const found = files.filter((file) => readFileSync(file, 'utf8').includes(from));
      if (found.length === 0 && checkout === undefined)
        throw new Error(`the proxy's configuration no longer has "${from}"`);
      for (const file of found) writeFileSync(file, readFileSync(file, 'utf8').replaceAll(from, to));
    }
  }

  /** It has the kind of key that Caddy makes, because the kind decides the cost of a handshake. */
  private makeCertificate(): void {
    const name = path.join(this.dataFolder, 'caddy/certificates/local', edgeHost, edgeHost);
    mkdirSync(path.dirname(name), { recursive: true });
    const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=${edgeHost}`;
    const files = ['-addext', `subjectAltName=DNS:${edgeHost}`, '-keyout', `${name}.key`, '-out', `${name}.crt`];
    execFileSync('openssl', [...request.split(' '), ...files], { stdio: 'pipe' });
    this.trust(readFileSync(`${name}.crt`, 'utf8'));
  }

  private async launch(): Promise<void> {
    const PATH = `${path.dirname(provideProgram('nginx'))}:${loadToolsConfig().PATH}`;
    this.child = spawnOwned({
      command: '/bin/sh',
      args: [this.inside('config/start.sh')],
      env: { PATH, SHOP_HOST: edgeHost },
      logFile: this.inside('log'),
      deathSignal: 'TERM',
    });
    const signal = AbortSignal.timeout(readyWithinMs);
    while (!(await fetch(`http://127.0.0.1:${this.ports.health}/ready`, { signal }).catch(() => null))?.ok) {
      if (this.child.exitCode !== null || signal.aborted) throw new Error(`the proxy did not start:\n${this.log}`);
      await pause(50);
    }
  }

  private inside(name: string): string {
    return path.join(this.folder, name);
  }
}

/** The memory limits of the installation's containers, in bytes. */
export function memoryLimits(checkout?: string): Record<string, number> {
  const compose = readFileSync(inDeploy('server/compose.yaml', checkout), 'utf8');
  const { services } = parse(compose) as { services: Record<string, { mem_limit: string }> };
  return Object.fromEntries(
    Object.entries(services).map(([name, service]) => [name, Number.parseInt(service.mem_limit, 10) * 2 ** 20]),
  );
}

/** The size of the young generation of the installation's services. */
export const installedSemiSpaceMb = (): number =>
  Number(/SEMI_SPACE_MB: '(\d+)'/.exec(readFileSync(inDeploy('server/compose.yaml'), 'utf8'))![1]);

const inDeploy = (name: string, checkout = repositoryRoot()): string => path.join(checkout, 'deploy', name);

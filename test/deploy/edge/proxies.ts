import { once } from 'node:events';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, get, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import type { ClientHttp2Session } from 'node:http2';
import { networkInterfaces, tmpdir } from 'node:os';
import path from 'node:path';
import type { Readable } from 'node:stream';

import { freePort } from '@floodgate/platform/ports';
import { InstalledEdge } from '../../../tools/local-platform/src/edge/installed-edge.js';
import { provideProgram } from '../../../tools/local-platform/src/infra/conda-programs.js';
import { spawnOwned } from '../../../tools/local-platform/src/process/owned-process.js';
import { eventually } from '../../support/eventually.js';
import { exampleFile, named, template } from '../manifests.js';

export interface OpenResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Readable;
}

export interface RunningProxy {
  readonly port: number;
  /** Sends a GET on a new connection, the costliest case for the proxy. Resolves when the response's headers arrive. */
  open(url: string, headers?: Record<string, string>, method?: string): Promise<OpenResponse>;
  isReady(): Promise<boolean>;
  log(): string;
  stop(): Promise<void>;
}

/** @param changes texts to replace in the configuration */
type StartProxy = (gatewayUrl: string, changes?: Record<string, string>) => Promise<RunningProxy>;

/** Both proxies get just enough memory for this many connections, so that a test can fill them quickly. */
export const connections = 2_400;

export const startServerProxy: StartProxy = async (gatewayUrl, changes = {}) => {
  const edge = await InstalledEdge.start({ gatewayUrl, changes, memoryBytes: (131_072 + 40 * connections) * 1_024 });
  const sessions: ClientHttp2Session[] = [];
  return {
    port: edge.ports.https,
    async open(url, sent, method = 'GET') {
      const session = edge.connect(`127.0.1.${1 + (sessions.length % 200)}`);
      sessions.push(session);
      const body = session
        .request({ ':method': method, ':path': url, ...sent }, { endStream: true })
        .on('error', () => undefined);
      const [headers] = (await once(body, 'response')) as [IncomingHttpHeaders];
      return { status: Number(headers[':status']), headers, body };
    },
    isReady: async () => (await fetch(`http://127.0.0.1:${edge.ports.health}/ready`)).ok,
    log: () => edge.log,
    async stop() {
      for (const session of sessions) session.destroy();
      await edge.stop();
    },
  };
};

export const startChartProxy: StartProxy = async (gatewayUrl, changes = {}) => {
  const values = `cache.enabled=true,cache.resources.limits.memory=${24 * connections}Ki`;
  const manifests = template(['--values', exampleFile('minimal'), '--set', values]);
  const probe = named(manifests, 'Deployment/gateway').spec.template.spec.containers[1].readinessProbe.httpGet;
  const [port, probePort] = await Promise.all([freePort(), freePort()]);
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-chart-'));
  chmodSync(folder, 0o755); // The worker may run as another user.
  const [configFile, logFile] = [path.join(folder, 'nginx.conf'), path.join(folder, 'log')];
  const hasIpv6 = Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === '::1'));
  const config = replaced(named(manifests, 'ConfigMap/cache').data[hasIpv6 ? 'nginx.conf' : 'nginx-ipv4.conf'], {
    '/tmp': folder,
    '127.0.0.1:8080': new URL(gatewayUrl).host,
    'listen 8081;': `listen 127.0.0.1:${port};`,
    [`listen ${probe.port};`]: `listen 127.0.0.1:${probePort};`,
    ...(hasIpv6 && { '[::]:8081;': `[::1]:${port};`, [`[::]:${probe.port};`]: `[::1]:${probePort};` }),
    ...changes,
  });
  writeFileSync(configFile, config);
  const args = ['-g', 'user nobody nogroup;', '-e', 'stderr', '-c', configFile];
  const child = spawnOwned({ command: provideProgram('nginx'), args, env: {}, logFile, deathSignal: 'TERM' });
  const agent = new Agent();
  const proxy: RunningProxy = {
    port,
    async open(url, headers, method = 'GET') {
      const request = get(`http://127.0.0.1:${port}${url}`, { method, headers, agent }).on('error', () => undefined);
      const [body] = (await once(request, 'response')) as [IncomingMessage];
      return { status: body.statusCode!, headers: body.headers, body };
    },
    isReady: async () => (await fetch(`http://${hasIpv6 ? '[::1]' : '127.0.0.1'}:${probePort}${probe.path}`)).ok,
    log: () => readFileSync(logFile, 'utf8'),
    async stop() {
      agent.destroy();
      if (child.kill()) await once(child, 'exit');
      rmSync(folder, { recursive: true, force: true });
    },
  };
  await eventually(() => proxy.isReady()).catch(async (cause: unknown) => {
    const log = proxy.log();
    await proxy.stop();
    throw new Error(`the chart's cache did not start:\n${log}`, { cause });
  });
  return proxy;
};

function replaced(config: string, changes: Record<string, string>): string {
  return Object.entries(changes).reduce((text, [from, to]) => {
    if (!text.includes(from)) throw new Error(`the cache's configuration no longer has "${from}"`);
    return text.replaceAll(from, to);
  }, config);
}

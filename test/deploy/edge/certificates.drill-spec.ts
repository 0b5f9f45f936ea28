/**
 * @seconds 45
 */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { TLSSocket } from 'node:tls';

import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Agent, request } from 'undici';

import { freePort } from '@floodgate/platform/ports';
import { loadToolsConfig, repositoryRoot } from '../../../tools/local-platform/src/config.js';
import { edgeHost, InstalledEdge } from '../../../tools/local-platform/src/edge/installed-edge.js';
import { install } from '../../../tools/local-platform/src/infra/apt.js';
import { provideProgram } from '../../../tools/local-platform/src/infra/conda-programs.js';
import { findBinary } from '../../../tools/local-platform/src/process/find-binary.js';
import { spawnOwned } from '../../../tools/local-platform/src/process/owned-process.js';
import { eventually } from '../../support/eventually.js';
import { makeCertificate } from '../../support/servers/tls-front.js';

/** Caddy renews a certificate when a third of this is left. */
const validSeconds = 36;
const untilIssued = { timeoutMs: 90_000 };
const { PATH } = loadToolsConfig();
const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-acme-'));
const inside = (name: string): string => path.join(folder, name);
const freeAddress = async (): Promise<string> => `127.0.0.1:${await freePort()}`;
const children: ChildProcess[] = [];
let edge: InstalledEdge;

function run(command: string, args: readonly string[], env: Record<string, string> = {}): void {
  children.push(spawnOwned({ command, args, env: { PATH, ...env }, logFile: inside('log') }));
}

/** Starts Pebble, the test server of Let's Encrypt. It sends its challenges to the proxy. @returns Caddy's options for it */
async function startAuthority(): Promise<string[]> {
  const [listenAddress, managementListenAddress] = await Promise.all([freeAddress(), freeAddress()]);
  // DNS needs UDP, and the claim of a free port holds that at 127.0.0.1.
  const dns = `127.0.0.2:${await freePort()}`;
  const unused = ['-http01=', '-https01=', '-tlsalpn01=', '-defaultIPv6='];
  run('pebble-challtestsrv', ['-dns01', dns, '-management', await freeAddress(), '-defaultIPv4=127.0.0.1', ...unused]);
  const { file, cert } = makeCertificate(folder);
  const pebble = {
    listenAddress,
    managementListenAddress,
    certificate: file,
    privateKey: inside('key.pem'),
    httpPort: edge.ports.http,
    tlsPort: edge.ports.https,
    certificateValidityPeriod: validSeconds,
  };
  writeFileSync(inside('pebble.json'), JSON.stringify({ pebble }));
  const withoutChance = { PEBBLE_VA_NOSLEEP: '1', PEBBLE_WFE_NONCEREJECT: '0', PEBBLE_AUTHZREUSE: '0' };
  run('pebble', ['-config', inside('pebble.json'), '-dnsserver', dns], withoutChance);
  const dispatcher = new Agent({ connect: { ca: cert } });
  const root = await eventually(
    () => request(`https://${managementListenAddress}/roots/0`, { dispatcher }),
    untilIssued,
  );
  edge.trust(await root.body.text());
  await dispatcher.close();
  return [`acme_ca https://${listenAddress}/dir`, `acme_ca_root ${file}`];
}

async function startCaddy(options: readonly string[]): Promise<void> {
  const config = readFileSync(path.join(repositoryRoot(), 'deploy/server/config/certificates/Caddyfile'), 'utf8')
    .replace(/^\{$/m, ['{', 'default_bind 127.0.0.1', 'renew_interval 1s', ...options].join('\n'))
    .replace('http_port 8082', `http_port ${edge.ports.certificates}`)
    .replace('https_port 8443', `https_port ${await freePort()}`);
  writeFileSync(inside('Caddyfile'), config);
  const env = {
    SHOP_HOST: edgeHost,
    OWNER_MAIL: 'ann@example.com',
    XDG_DATA_HOME: edge.dataFolder,
    XDG_CONFIG_HOME: folder,
  };
  run(provideProgram('caddy'), ['run', '--config', inside('Caddyfile')], env);
}

/** @throws unless the proxy has a valid certificate of the authority */
async function serialNumber(): Promise<string> {
  const session = edge.connect('127.0.0.1');
  try {
    await once(session, 'connect');
    return (session.socket as TLSSocket).getPeerCertificate().serialNumber;
  } finally {
    session.destroy();
  }
}

beforeAll(async () => {
  if (!findBinary(PATH, 'pebble')) await install(['pebble'], inside('apt.log'));
  provideProgram('caddy');
  edge = await InstalledEdge.start({ gatewayUrl: `http://${await freeAddress()}`, hasCertificate: false });
}, 600_000);
afterAll(async () => {
  await Promise.all(children.filter((child) => child.kill('SIGKILL')).map((child) => once(child, 'exit')));
  await edge?.stop();
  rmSync(folder, { recursive: true });
});

it('the proxy gets a certificate by ACME, and then its renewal, without a command', async () => {
  const authority = await startAuthority();
  await expect(serialNumber()).rejects.toThrow('unrecognized name');
  await startCaddy(authority);
  const first = await eventually(serialNumber, untilIssued);
  await eventually(async () => expect(await serialNumber()).not.toBe(first), untilIssued);
}, 300_000);

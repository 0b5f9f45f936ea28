/**
 * @seconds 150
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import path from 'node:path';
import { forwardedOperations, operationRoles, operationRoutes } from '@floodgate/contracts/api';
import { buildCheckout } from '../../tools/bench/src/other-checkout.js';
import { repositoryRoot } from '../../tools/local-platform/src/config.js';
import { sandboxName, serviceNames } from '../../tools/local-platform/src/supervisor/services.js';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { machineCertificates } from '../support/servers/machine-certificates.js';
import { releases } from './released-data.js';
import { RunningLine } from './running-line.js';

const release = releases.at(-1)!;
type Version = 'released' | 'new';
/** A new gateway meets old services, and then an old gateway meets each new service. Seckill goes both before and after order. */
const steps: readonly (readonly [service: string, Version])[] = [
  ['gateway', 'new'],
  ['gateway', 'released'],
  ['seckill', 'new'],
  ['seckill', 'released'],
  ...serviceNames.filter((name) => name !== 'gateway').map((name) => [name, 'new'] as const),
  ['gateway', 'new'],
];

/** A commit never changes, so the release is built only once on each machine, into the user's cache. @returns its `dist` */
async function provideRelease(): Promise<string> {
  const folder = path.join(homedir(), '.cache/floodgate-releases', release);
  if (!existsSync(folder)) await buildRelease(folder);
  return path.join(folder, 'dist');
}

/** Builds the release from the repository's history. The folder appears only when the build is complete. */
async function buildRelease(folder: string): Promise<void> {
  const stateDir = `${folder}.${process.pid}`;
  const clone = path.join(stateDir, 'clone');
  mkdirSync(path.join(stateDir, 'logs'), { recursive: true });
  if (machineCertificates) process.env['NODE_EXTRA_CA_CERTS'] = machineCertificates; // For npm.
  try {
    execFileSync('git', ['clone', '--quiet', '--no-checkout', repositoryRoot(), clone]);
    execFileSync('git', ['checkout', '--quiet', release], { cwd: clone });
    await buildCheckout(clone, { stateDir, signal: AbortSignal.timeout(500_000), note: () => undefined });
    if (!existsSync(folder)) renameSync(clone, folder);
  } finally {
    rmSync(stateDir, { recursive: true });
  }
}

describe(`promise: a platform of release ${release} sells while it is updated service by service`, () => {
  const mixedDist = mkdtempSync(path.join(tmpdir(), 'floodgate-mixed-'));
  const distOf = { released: '', new: path.join(repositoryRoot(), 'dist') };
  let platform: Platform;
  let api: Api;
  let sale: Awaited<ReturnType<Api['armedSale']>>;
  let line: RunningLine;
  let sold = 0;
  /** The reads that the release has, by the name of their operation. */
  let releasedReads: string[];

  function install(service: string, version: Version): void {
    rmSync(path.join(mixedDist, service), { force: true });
    symlinkSync(path.join(distOf[version], service), path.join(mixedDist, service));
  }

  async function restart(name: string): Promise<void> {
    const service = () => platform.run.services.find((one) => one.name === name)!;
    const { pid, internalUrl } = service();
    process.kill(pid, 'SIGTERM');
    await eventually(
      async () => {
        expect(service().pid).not.toBe(pid);
        expect((await fetch(`${internalUrl}/readyz`)).status).toBe(200);
      },
      { timeoutMs: 90_000 },
    );
    // Each service has only one instance, so the gateway refuses buyers until it has heard from the new one.
    await eventually(() => api.buyer().entryToken(sale.id));
  }

  /** Buys and pays a unit, and requests everything that a gateway forwards. @returns the reads that have succeeded */
  async function sellAndRead(): Promise<string[]> {
    const buyer = api.buyer();
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const { reservationId } = expectStatus(202, await buyer.reserve(sale.id, items));
    await buyer.until(reservationId, ['ORDERED']);
    await buyer.pay(reservationId);
    sold++;
    const succeeded = [];
    for (const name of Object.keys(forwardedOperations) as (keyof typeof forwardedOperations)[]) {
      const [method, route = ''] = operationRoutes[name].split(' ');
      if (method !== 'GET') continue;
      const id = /\/(?:orders|reservations)\/\{/.test(route) ? reservationId : sale.id;
      const roles: readonly string[] = (operationRoles as Record<string, readonly string[]>)[name] ?? [];
      const token = roles.includes('buyer') ? buyer.token : api.as('m-test', ...roles);
      const { status } = await api.call('GET', route.replaceAll(/\{\w+\}/g, id), { token });
      if (status === 200) succeeded.push(name);
    }
    return succeeded;
  }

  beforeAll(async () => {
    distOf.released = await provideRelease();
    for (const service of [...serviceNames, sandboxName]) install(service, 'released');
    platform = await startPlatform({ distDir: mixedDist });
    api = new Api(platform.run);
    sale = await api.armedSale([{ quota: 100 }]);
    releasedReads = await sellAndRead();
    line = await RunningLine.start(api);
  }, 600_000);

  afterAll(async () => {
    await line?.close();
    await platform?.stop();
    rmSync(mixedDist, { recursive: true });
  });

  it.each(steps)('sells, reads and writes after the %s runs the %s version', async (service, version) => {
    install(service, version);
    await restart(service);
    expect(releasedReads.length).toBeGreaterThan(20);
    const succeeded = await sellAndRead();
    expect(releasedReads.filter((name) => !succeeded.includes(name))).toEqual([]);
    await line.expectKept();

    const shop = { name: `The shop after ${sold} orders` };
    expect(expectStatus(200, await api.admin('merchant', 'PUT', '/shop', shop))).toMatchObject(shop);
    const later = await api.armedSale([{ quota: 1 }]);
    expectStatus(202, await api.buyer().reserve(later.id, [{ itemId: later.items[0]!.id, quantity: 1 }]));
  });

  it('sells to those who joined a queue before or during the update', async () => {
    expect(await line.sellToAll()).toBeGreaterThan(2 * steps.length);
  });

  it('has a clean audit afterwards', () =>
    eventually(async () => expect(await api.audit(sale.id)).toMatchObject({ verdict: 'clean', items: [{ sold }] })));
});

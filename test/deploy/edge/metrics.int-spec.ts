import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { uptime } from 'node:os';
import path from 'node:path';

import { afterAll, beforeAll, expect, it } from '@jest/globals';

import { edgeHost, InstalledEdge } from '../../../tools/local-platform/src/edge/installed-edge.js';
import { eventually } from '../../support/eventually.js';
import { EdgeClient } from '../../support/servers/edge-client.js';

/** Never responds to `/held`, and drops the connection on `/broken`. */
const gateway = createServer((request, response) => {
  if (request.url!.endsWith('/broken')) response.destroy();
  else if (!request.url!.endsWith('/held')) response.end();
});
let edge: InstalledEdge;
let client: EdgeClient;

beforeAll(async () => {
  await once(gateway.listen(0, '127.0.0.1'), 'listening');
  edge = await InstalledEdge.start({
    gatewayUrl: `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`,
    changes: {
      'rate=2000r/s': 'rate=1r/m',
      'burst=10000': 'burst=5',
      'priority_of_address 100': 'priority_of_address 1',
    },
  });
  client = new EdgeClient(edge, '127.0.0.1');
}, 600_000);
afterAll(async () => {
  client?.close();
  await edge?.stop();
  gateway.close();
});

/** The proxy's samples by series, without the prefix `floodgate_edge_`. */
async function scrape(): Promise<Record<string, number>> {
  const text = await (await fetch(`http://127.0.0.1:${edge.ports.health}/metrics`)).text();
  const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  for (const line of lines) expect(line).toMatch(/^floodgate_edge_\S+ \d+$/);
  return Object.fromEntries(lines.map((line) => [/edge_(\S+)/.exec(line)![1]!, Number(line.split(' ')[1])]));
}

it('serves every edge metric that the rules and dashboards may use, from the start', async () => {
  const list = readFileSync(new URL('../../support/monitoring/server-metrics.json', import.meta.url), 'utf8');
  const samples = await scrape();
  expect(new Set(Object.keys(samples).map((series) => series.split('{')[0]))).toEqual(
    new Set(list.match(/(?<=floodgate_edge_)\w+/g)),
  );
  expect(edge.log).toContain(`room for ${samples['connection_limit']} connections`);
  expect(samples['boot_timestamp_seconds']).toBeLessThan(Date.now() / 1_000 - uptime() / 2);
});

it('counts refusals by class and reason', async () => {
  const expectRefusals = (expected: Record<string, number>): Promise<void> =>
    eventually(async () => {
      const counted = Object.entries(await scrape()).filter(([series, value]) => /^refusals/.test(series) && value > 0);
      expect(Object.fromEntries(counted)).toEqual(expected);
    });
  const broken = 'refusals_total{class="orders",reason="gateway-error"}';
  await client.get('/v1/orders/broken');
  await expectRefusals({ [broken]: 1 });

  await client.get('/v1/orders/broken');
  const burst = await Promise.all(Array.from({ length: 20 }, () => client.get('/v1/time')));
  client.get('/v1/partners/held').catch(() => null);
  await once(gateway, 'request');
  await client.get('/v1/orders/1/payment');
  await expectRefusals({
    [broken]: 2,
    'refusals_total{class="browsing",reason="rate-limited"}': burst.filter(({ status }) => status === 429).length,
    'refusals_total{class="payments",reason="overloaded"}': 1,
  });
});

it('counts the connections of waiting pages', async () => {
  const pages = Array.from({ length: 20 }, (_, nth) => new EdgeClient(edge, `127.0.1.${nth + 1}`));
  await Promise.all(pages.map((page) => page.get('/v1/time')));
  await eventually(async () => expect((await scrape())['idle_connections']).toBeGreaterThanOrEqual(20));
  expect((await scrape())['connections']).toBeGreaterThan(20);
  for (const page of pages) page.close();
  await eventually(async () => expect((await scrape())['connections']).toBeLessThan(20));
});

it("reports the certificate's validity, and follows a renewal that comes with a chain", async () => {
  const folderOf = (authority: string): string => path.join(edge.dataFolder, 'caddy/certificates', authority);
  const expectValidityOf = (pem: string): Promise<void> => {
    const { validFromDate, validToDate } = new X509Certificate(pem);
    return eventually(async () =>
      expect(await scrape()).toMatchObject({
        [`certificate_start_timestamp_seconds{name="${edgeHost}"}`]: validFromDate.getTime() / 1_000,
        [`certificate_expiry_timestamp_seconds{name="${edgeHost}"}`]: validToDate.getTime() / 1_000,
      }),
    );
  };
  const first = readFileSync(path.join(folderOf('local'), edgeHost, `${edgeHost}.crt`), 'utf8');
  await expectValidityOf(first);

  // It expires after 2049, so its two timestamps have different encodings.
  const draft = path.join(edge.dataFolder, 'draft');
  const name = path.join(draft, edgeHost, edgeHost);
  mkdirSync(path.dirname(name), { recursive: true });
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 10000 -subj /CN=${edgeHost}`;
  const renewed = String(execFileSync('openssl', [...request.split(' '), '-keyout', `${name}.key`], { stdio: 'pipe' }));
  writeFileSync(`${name}.crt`, renewed + first);
  renameSync(draft, folderOf('another'));
  await expectValidityOf(renewed);
});

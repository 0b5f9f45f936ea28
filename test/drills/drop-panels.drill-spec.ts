/**
 * @seconds 60
 */
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { InstalledEdge } from '../../tools/local-platform/src/edge/installed-edge.js';
import { watchPanels } from '../../tools/local-platform/src/observe/panel-check.js';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';

const installWithinMs = 400_000;
let platform: Platform;
let edge: InstalledEdge;

beforeAll(async () => {
  platform = await startPlatform();
  edge = await InstalledEdge.start({ gatewayUrl: platform.run.gatewayUrl });
}, installWithinMs);
afterAll(async () => {
  await edge?.stop();
  await platform?.stop();
});

it(
  'every panel of the drop dashboard has data while buyers wait, and the check notices a missing source',
  async () => {
    const { run, logDir } = platform;
    const api = new Api(run);
    const sale = await api.armedSale([{ quota: 2 }]);
    const body = { items: [{ itemId: sale.items[0]!.id, quantity: 1 }] };
    for (let count = 0; count < 9; count++) {
      const token = api.as(randomUUID(), 'buyer');
      await eventually(async () =>
        expectStatus(200, await api.call('PUT', `/v1/sales/${sale.id}/queue-entry`, { token, body })),
      );
    }
    const order = run.services.find(({ name }) => name === 'order')!;
    await eventually(async () =>
      expect(await (await fetch(`${order.internalUrl}/metrics`)).text()).toMatch(
        /^floodgate_waiting_line_entries\S+ 7$/m,
      ),
    );

    const watches = [
      await watchPanels(run, edge, logDir),
      await watchPanels({ ...run, services: run.services.filter((service) => service !== order) }, edge, logDir),
    ];
    const [complete, withoutOrder] = await Promise.all(watches.map(async (watch) => (await watch.finish()).join('\n')));
    expect(complete).toMatch(/^Panels: all \d+ queries returned data\nWaiting entries.*: peak [789]\n/);
    expect(withoutOrder).toMatch(/^Panels: FAILED.*\nWaiting entries.*: no data\n/);
  },
  installWithinMs,
);

import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { InstalledEdge } from '../../tools/local-platform/src/edge/installed-edge.js';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { EdgeClient } from '../support/servers/edge-client.js';
import { cdnRules, FakeCdn } from '../support/servers/fake-cdn.js';

let platform: Platform;
let edge: InstalledEdge;
let edgeClient: EdgeClient;
let saleId: string;
const orders: { buyer: Buyer; id: string }[] = [];

beforeAll(async () => {
  platform = await sharedPlatform();
  edge = await InstalledEdge.start({ gatewayUrl: platform.run.gatewayUrl });
  const api = new Api(platform.run);
  const sale = await api.armedSale([{ quota: 2 }]);
  saleId = sale.id;
  for (const buyer of [api.buyer(), api.buyer()]) {
    const { reservationId: id } = expectStatus(
      202,
      await buyer.reserve(saleId, [{ itemId: sale.items[0]!.id, quantity: 1 }]),
    );
    await buyer.until(id, ['ORDERED']);
    await buyer.pay(id);
    orders.push({ buyer, id });
  }
  edgeClient = new EdgeClient(edge);
}, 600_000);
afterAll(async () => {
  edgeClient?.close();
  await edge?.stop();
  await platform?.stop();
});

const caches = [
  { name: 'the installed proxy', create: () => edgeClient },
  ...Object.entries(cdnRules).map(([name, rules]) => ({
    name: `a fake of ${name}`,
    create: () => new FakeCdn(platform.run.gatewayUrl, rules),
  })),
];

describe.each(caches)('promise: the shop is safe behind $name', ({ create }) => {
  it("no buyer sees another buyer's response", async () => {
    const cache = create();
    const as = ({ token }: Buyer): Record<string, string> => ({ authorization: `Bearer ${token}` });
    for (const { buyer, id } of orders) {
      const other = orders.find((order) => order.id !== id)!.buyer;
      for (const path of [
        '/v1/me/orders',
        `/v1/sales/${saleId}/reservations`,
        `/v1/orders/${id}`,
        `/v1/reservations/${id}`,
      ]) {
        const own = await cache.get(path, as(buyer));
        expect(own).toMatchObject({ status: 200, body: expect.stringContaining(id) });
        const others = await cache.get(path, as(other));
        expect(others.status === 200 ? others.body : '').not.toContain(id);
        expect((await cache.get(path, {})).status).toBe(401);
      }
    }
  });

  it("a shop's own page can read the copies that the storefront has left", async () => {
    const cache = create();
    const parts = ['description', 'stock', 'line', 'payment-providers', 'reminder-offer'].map(
      (part) => `/v1/sales/${saleId}/${part}`,
    );
    for (const path of ['/floodgate-sale.js', '/v1/login', '/v1/sales', `/v1/sales/${saleId}`, ...parts])
      // A copy may expire between the two requests.
      await eventually(async () => {
        const { headers } = await cache.get(path, {});
        const copy = await cache.get(path, { origin: 'http://localhost:5173' });
        expect({ path, ...copy.headers }).toMatchObject({
          path,
          'x-request-id': headers['x-request-id'],
          'access-control-allow-origin': '*',
        });
      });
  });
});

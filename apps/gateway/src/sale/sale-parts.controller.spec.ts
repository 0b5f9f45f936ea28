import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { aLane, aSale, startBuyersGateway, type Gateway } from '../testing/gateway-fixture.js';
import { callOperation, type Given } from '../testing/contract.js';
import { FakeClient } from '../testing/fake.client.js';

let gateway: Gateway;
let client: FakeClient;
const sale = aSale();
const path = { saleId: sale.saleId };
const get = (id: 'getSaleDescription' | 'getSaleStock', given: Given = {}) =>
  callOperation(gateway.app, id, { path, ...given });

beforeEach(async () => {
  client = new FakeClient().on('get-sale', () => ({ ok: false, code: 'NOT_FOUND', detail: '' }));
  gateway = await startBuyersGateway(client);
  gateway.catalogue.approved(sale);
  show([7, 1], [0, 5]);
});
afterEach(() => gateway.close());

/** The sale cache's newest reading: free and unpaid units of both items. */
function show(...units: [free: number, unpaid: number][]): void {
  const items = sale.items.map(({ itemId }, index): [string, number, number] => [itemId, ...units[index]!]);
  gateway.saleCache.applyWhole({ atMs: Date.now(), lanes: [aLane(sale, { items })] }, gateway.saleCache.gapCount);
}

it('the description and the stock together contain everything that the whole sale contains', async () => {
  const [whole, description, stock] = await Promise.all([
    callOperation(gateway.app, 'getSale', { path }),
    get('getSaleDescription'),
    get('getSaleStock'),
  ]);
  const { asOf: _, ...expected } = whole.json;
  const { merchantId, revision, ...described } = description.json;
  expect([merchantId, revision]).toEqual(['merchant', stock.json.revision]);
  expect({
    ...described,
    state: stock.json.state,
    endedAt: stock.json.endedAt,
    opensAt: stock.json.opensAt,
    closesAt: stock.json.closesAt,
    items: described.items.map((item: object, index: number) => {
      const { remaining, unpaid } = stock.json.items[index];
      return { ...item, remaining, soldOut: remaining === 0, unpaid };
    }),
  }).toEqual(expected);
  expect(stock.json.items).toEqual([
    { id: 'Sale000001-1', remaining: 7, unpaid: 1 },
    { id: 'Sale000001-2', remaining: 0, unpaid: 5 },
  ]);
});

it('a pulled item shows no units, not even those that may come back, until it is restored', async () => {
  const mark = (stockVersion: number, pulled?: true): void =>
    gateway.catalogue.approved({
      ...sale,
      version: 4 + stockVersion,
      items: sale.items.map((item) => ({ ...item, stockVersion, pulled })),
    });
  mark(1, true);
  expect((await get('getSaleStock')).json.items[0]).toEqual({
    id: 'Sale000001-1',
    remaining: 0,
    unpaid: 0,
    pulled: true,
  });
  mark(2);
  expect((await get('getSaleStock')).json.items[0]).toEqual({ id: 'Sale000001-1', remaining: 7, unpaid: 1 });
});

it('the description may be cached, and keeps its ETag while units are sold', async () => {
  const first = await get('getSaleDescription');
  expect(first.headers['cache-control']).toMatch(/^public, max-age=60/);
  show([0, 3], [0, 0]);
  const again = await get('getSaleDescription', { headers: { 'if-none-match': String(first.headers['etag']) } });
  expect([again.status, again.text]).toEqual([304, '']);
  gateway.catalogue.approved({ ...sale, version: 5, title: 'Another title' });
  const changed = await get('getSaleDescription', { headers: { 'if-none-match': String(first.headers['etag']) } });
  expect([changed.status, changed.json.title]).toEqual([200, 'Another title']);
  // Caches must not keep an old description as a response to a request for a newer one.
  const { revision } = changed.json;
  const cachedFor = async (query: string) => (await get('getSaleDescription', { query })).headers['cache-control'];
  expect([await cachedFor(`?revision=${revision}`), await cachedFor('?revision=newer')]).toEqual([
    expect.stringContaining('max-age=60'),
    'private, no-store',
  ]);
});

it('the stock is at most a second old, and gets a new ETag only after a change', async () => {
  const [item] = sale.items;
  const query = `?itemIds=${item!.itemId}`;
  const first = await get('getSaleStock', { query });
  expect(first.json.items).toHaveLength(1);
  const headers = { 'if-none-match': String(first.headers['etag']) };
  show([7, 1], [0, 5]);
  expect((await get('getSaleStock', { query, headers })).status).toBe(304);
  show([6, 2], [0, 5]);
  expect((await get('getSaleStock', { query, headers })).json.items[0]).toMatchObject({ remaining: 6, unpaid: 2 });
  const readAtMs = gateway.clock.nowMs()!;
  gateway.clock.nowMs = () => readAtMs + 950;
  expect((await get('getSaleStock', { query })).json.code).toBe('UNAVAILABLE');
  expect(client.bodies('get-board')).toContainEqual({ saleIds: [sale.saleId], known: expect.any(Array) });
});

it('the stock has the time of the draw before anyone has joined, and only until the opening', async () => {
  const query = `?itemIds=${sale.items[0]!.itemId}`;
  expect((await get('getSaleStock', { query })).json).not.toHaveProperty('drawAt');
  const opensAtMs = Date.now() + 1_800_000;
  gateway.catalogue.approved({ ...sale, version: 5, opensAtMs });
  show([7, 0], [5, 0]);
  expect((await get('getSaleStock', { query })).json.drawAt).toBe(new Date(opensAtMs - 60_000).toISOString());
});

it('a sale that is not published has no description and no stock', async () => {
  for (const id of ['getSaleDescription', 'getSaleStock'] as const)
    expect((await get(id, { path: { saleId: 'Unknown' } })).json.code).toBe('SALE_NOT_FOUND');
});

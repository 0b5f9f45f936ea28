import { expect, it, jest } from '@jest/globals';
import { getChannel, getPrices } from './channel.js';
import { createClient, type Client } from './client.js';

function clientWith(value: object) {
  const request = jest.fn(async (_path: string, _options: object) => ({ ok: true, value }));
  return { request, client: { ...createClient({ url: 'https://sale.example' }), request } as Client };
}

it("asks for a channel without the buyer's token, unless private sessions are wanted", async () => {
  const { client, request } = clientWith({});
  await getChannel(client, 'daily');
  await getChannel(client, 'a/b', { products: 0, next: 1, asBuyer: true });
  expect(request.mock.calls).toEqual([
    ['/v1/activities/daily', { anonymous: true }],
    ['/v1/activities/a%2Fb?products=0&next=1', { anonymous: false }],
  ]);
});

it.each([
  [['mug', 'a&b'], 'skuIds=mug&skuIds=a%26b'],
  [['red,large'], 'skuIds=red%2Clarge&skuIds=red%2Clarge'],
])('returns one price for each of %j', async (skuIds, query) => {
  const { client, request } = clientWith({
    items: new URLSearchParams(query).getAll('skuIds').map((skuId) => ({ skuId })),
  });
  expect(await getPrices(client, 'ann', skuIds)).toEqual({
    ok: true,
    value: { items: skuIds.map((skuId) => ({ skuId })) },
  });
  expect(request.mock.calls).toEqual([[`/v1/prices?merchantId=ann&${query}`, { anonymous: true }]]);
});

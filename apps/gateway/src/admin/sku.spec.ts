import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { document } from '../openapi/openapi-document.js';
import { callOperation } from '../testing/contract.js';
import { bearer, startGateway, type Gateway } from '../testing/gateway-fixture.js';
import { FakeClient } from '../testing/fake.client.js';

const client = new FakeClient().on('getInventory', () => ({ ok: false, code: 'NOT_FOUND', detail: 'no' }));
let gateway: Gateway;
beforeAll(async () => {
  gateway = await startGateway(client);
});
afterAll(() => gateway.close());

const get = (skuId: string) =>
  callOperation(gateway.app, 'getInventory', {
    path: { skuId: encodeURIComponent(skuId) },
    headers: bearer('me', 'operator'),
  });

it('no schema limits a SKU to the characters of an id', () => {
  expect(JSON.stringify(document)).not.toContain('"skuId":{"$ref":"#/components/schemas/Id"}');
});

describe('a SKU in a path', () => {
  it.each(['21730', 'Tür 80×200 / weiß', 'a/b/c', '100 %', '50%25 off #3?', '热水壶', '🎁'.repeat(100)])(
    'is percent-encoded: %s',
    async (skuId) => {
      expect((await get(skuId)).json.code).toBe('NOT_FOUND');
      expect(client.bodies('getInventory').at(-1)).toMatchObject({ path: { skuId } });
    },
  );

  it.each(['x'.repeat(101), 'a\nb', ' '])('is refused: %j', async (skuId) => {
    const requested = client.count('getInventory');
    expect((await get(skuId)).json.errors).toEqual([
      {
        path: '/path/skuId',
        message: 'must have 1 to 100 characters, without control characters',
        reason: 'sku-invalid',
      },
    ]);
    expect(client.count('getInventory')).toBe(requested);
  });
});

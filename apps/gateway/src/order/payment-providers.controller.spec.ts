import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { callOperation } from '../testing/contract.js';
import { FakeClient } from '../testing/fake.client.js';
import { aSale, startBuyersGateway, type Gateway } from '../testing/gateway-fixture.js';

const client = new FakeClient().on('list-payment-providers', ({ currency }) => ({
  providers: currency === 'CNY' ? ['alipay', 'stripe'] : ['stripe'],
}));
const sales = [
  aSale({ saleId: 'yuan', currency: 'CNY' }),
  aSale({ saleId: 'euros', currency: 'EUR' }),
  aSale({ saleId: 'pickup', currency: 'GBP', collectByMs: Date.now() + 3_600_000 }),
  aSale({ saleId: 'shop', currency: 'GBP', payment: 'shop' }),
];
let gateway: Gateway;
beforeAll(async () => {
  gateway = await startBuyersGateway(client);
  for (const sale of sales) gateway.catalogue.approved(sale);
});
afterAll(() => gateway.close());

it("names the providers of each sale's currency, and asks the order service once for a crowd", async () => {
  const responses = await Promise.all(
    [...sales, ...sales].map(({ saleId }) => callOperation(gateway.app, 'listPaymentProviders', { path: { saleId } })),
  );
  const providers = [['alipay', 'stripe'], ['stripe'], [], []];
  expect(responses.map(({ json }) => json.providers)).toEqual([...providers, ...providers]);
  expect(client.count('list-payment-providers')).toBe(2);
});

import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, beforeEach, expect, it } from '@jest/globals';
import { SaleCacheConsumer } from '../server/sale-cache.consumer.js';
import { FakeClient } from '../testing/fake.client.js';
import { startBuyersGateway, type Gateway } from '../testing/gateway-fixture.js';
import { ExcludedBuyers } from './excluded-buyers.js';

const client = new FakeClient();
const rules = { domains: ['reseller.example'], people: ['annlee@gmail.com', 'shop|7a'] };
let gateway: Gateway;
let excluded: ExcludedBuyers;
beforeAll(async () => {
  gateway = await startBuyersGateway(client);
  excluded = gateway.app.get(ExcludedBuyers);
});
beforeEach(async () => {
  client.on('list-exclusion-rules', ({ known }) => ({
    sales: [{ saleId: 'one', stamp: '1', rules: known['one'] ? null : rules }],
  }));
  await excluded.catchUp();
});
afterAll(() => gateway.close());

it.each([
  ['bot@Reseller.example', true],
  ['bot@a.b.reseller.example', true],
  ['Ann.Lee+2@googlemail.com', true],
  ['shop|7a', true],
  ['shop|7A', false],
  ['fan@no-reseller.example', false],
  ['fan@reseller.example.org', false],
])('%s is excluded from its sale only: %s', (accountId, isExcluded) => {
  expect([excluded.has('one', accountId), excluded.has('other', accountId)]).toEqual([isExcluded, false]);
});

it('keeps the rules while the order service is down', async () => {
  client.fail('list-exclusion-rules', 'TIMEOUT');
  expect([await excluded.catchUp(), excluded.has('one', 'shop|7a')]).toEqual([false, true]);
});

it('readmits buyers after an undo', async () => {
  client.on('list-exclusion-rules', () => ({ sales: [] }));
  gateway.app.get(SaleCacheConsumer).onEvents([{ name: 'exclusions.changed', body: { saleId: 'one' } } as never]);
  await eventually(() => expect(excluded.has('one', 'shop|7a')).toBe(false));
});

import type { ProviderFinding } from '@floodgate/payment-providers';
import { FakeProvider } from '@floodgate/payment-providers/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { callOf } from '@floodgate/platform/testing';
import { OrderHarness } from '../../support/order-harness.js';

const real = new FakeProvider('real');
let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start(undefined, undefined, () => [real], { PUBLIC_URL: 'https://shop.example' });
});
beforeEach(async () => {
  real.credentialsHash = 'first';
  await at.database.query('DELETE FROM provider_check');
});
afterAll(() => at.stop());

const actor = { accountId: 'o-1', roles: ['operator'] };
const check = (provider: string) =>
  at.service.client.request('checkPaymentProvider', callOf({ actor, path: { provider } }));

/** Checks the real provider, which has a finding for each of these results. */
function checkWith(...results: ProviderFinding['result'][]) {
  jest
    .spyOn(real, 'check')
    .mockResolvedValue(results.map((result) => ({ check: `is-${result}`, result, text: 'Why.' })));
  return check('real');
}

const beforeSale = async () =>
  (await at.service.client.request('check-stock', { saleId: 'S1', skuIds: [], currency: 'GBP' })).providerChecks;

it('tells the doctor where webhooks are sent', async () => {
  expect(await at.service.client.request('name-providers', {})).toMatchObject({ publicUrl: 'https://shop.example' });
});

it('lists the providers that accept a currency, with their modes and nothing else', async () => {
  const list = (query: { currency?: string }) =>
    at.service.client.request('listConfiguredProviders', callOf({ actor, query }));
  const amounts = jest.spyOn(real, 'amounts').mockReturnValue(null);
  const [all, inPounds] = [await list({}), await list({ currency: 'GBP' })];
  amounts.mockRestore();
  expect(all.ok && all.value.items).toContainEqual({ provider: 'real', mode: 'unknown' });
  expect(inPounds.ok && inPounds.value.items.map(({ provider }) => provider)).toEqual([at.provider.name]);
});

describe('the check of a payment provider', () => {
  it.each<[ProviderFinding['result'][], string, string[]]>([
    [['ok', 'ok'], 'ok', []],
    [['ok', 'warning'], 'warning', ['is-warning']],
    [['warning', 'failed', 'ok'], 'failed', ['is-warning', 'is-failed']],
    [[], 'failed', []],
  ])('with the findings %j is %s, and replaces the check before it', async (results, result, problems) => {
    await checkWith('failed');
    expect(await checkWith(...results)).toMatchObject({
      value: { provider: 'real', result, findings: results.map((one) => ({ result: one, text: 'Why.' })) },
    });
    expect(await beforeSale()).toEqual([{ provider: 'real', result, problems, checkedAtMs: expect.any(Number) }]);
  });

  it('counts only for the credentials that were checked', async () => {
    await checkWith('ok');
    real.credentialsHash = 'second';
    expect(await beforeSale()).toEqual([{ provider: 'real', result: 'missing', problems: [], checkedAtMs: null }]);
    await checkWith('failed');
    real.credentialsHash = 'first';
    expect(await beforeSale()).toMatchObject([{ result: 'ok' }]);
  });

  it('is not needed for a sale in a currency that the provider does not take', async () => {
    jest.spyOn(real, 'amounts').mockReturnValueOnce(null);
    expect(await beforeSale()).toEqual([]);
  });

  it('names the providers that are set up if it does not know one', async () => {
    expect(await check('paypal')).toMatchObject({
      code: 'NOT_FOUND',
      detail: expect.stringMatching(/: sandbox, real\.$/),
    });
  });
});

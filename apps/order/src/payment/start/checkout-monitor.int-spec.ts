import { ProviderUnavailableError } from '@floodgate/payment-providers';
import { stripeKey } from '@floodgate/payment-providers/testing';
import { Jobs, metrics } from '@floodgate/platform';
import { callOf } from '@floodgate/platform/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import type { OrderHarness } from '../../support/order-harness.js';
import { WalletWorld } from '../../support/race-world.js';
import { StripeHarness } from '../../support/stripe-harness.js';
import { ProviderOutages } from '../provider/provider-outages.js';
import { CheckoutMonitor } from './checkout-monitor.js';

const actor = { accountId: 'o-1', roles: ['operator'] };

/** What operators can see after a buyer's attempt and the trial that follows it. */
async function observe({ service }: OrderHarness, provider: string, attempt: () => Promise<unknown>) {
  await service.get(Jobs).stop('trial-checkout');
  await service.client.request('checkPaymentProvider', callOf({ actor, path: { provider } }));
  const monitor = service.get(CheckoutMonitor);
  const warn = jest.spyOn(monitor['log'], 'warn').mockClear();
  const checkouts = metrics.getSingleMetric('floodgate_checkouts_total')!;
  checkouts.reset();
  const response = JSON.stringify(await attempt());
  // The second run must find nothing left to try.
  await monitor.run();
  await monitor.run();
  const { providerChecks } = await service.client.request('check-stock', { saleId: 'S1', skuIds: [], currency: 'CNY' });
  return {
    response,
    log: JSON.stringify(warn.mock.calls),
    counts: (await checkouts.get()).values.map(({ labels, value }) => `${labels['outcome']} ${value}`),
    warnsInPreflight: providerChecks!.some((one) => one.provider === provider && one.result === 'failed'),
  };
}

describe('checkouts at Stripe', () => {
  const harness = new StripeHarness();
  const { stripe } = harness;
  const returnUrl = 'https://shop.example/customers/ada';
  beforeAll(async () => {
    await harness.start();
    harness.provider.credentialsHash = 'live';
  });
  const healthy = { checkoutRefusal: null, trouble: 'none', keys: [stripeKey] };
  beforeEach(() => void Object.assign(stripe, healthy));
  afterAll(() => harness.stop());

  const payWith = (account: object, afterwards = {}) =>
    observe(harness.at, 'stripe', async () => {
      Object.assign(stripe, account);
      const response = await harness.at.startPayment(await harness.at.order(), { provider: 'stripe', returnUrl });
      Object.assign(stripe, afterwards);
      return response;
    });

  it.each([
    ['the account defaults to Managed Payments', { defaultsToManagedPayments: true }, ['opened 1'], false],
    ['all are refused', { checkoutRefusal: 'No.' }, ['refused 1', 'trial-refused 1'], true],
    ['the key is revoked', { keys: [] }, ['unavailable 1', 'trial-refused 1'], true],
    ['Stripe is down', { trouble: 'fail' }, ['unavailable 1'], false],
  ])('are counted when %s', async (_, account, counts, warnsInPreflight) => {
    expect(await payWith(account)).toMatchObject({ counts, warnsInPreflight });
  });

  it("log the reason for a single refusal without personal data, and don't blame the account", async () => {
    const seen = await payWith({ checkoutRefusal: `Not valid: ${returnUrl} for ada@mail.example` }, healthy);
    expect(seen).toMatchObject({ counts: ['refused 1'], warnsInPreflight: false });
    expect(seen.log).toContain('Not valid: [hidden] for');
    expect(seen.log).not.toContain('ada@');
    expect(seen.response).not.toContain('Not valid');
  });

  it('give the reason for a refused test payment', async () => {
    stripe.checkoutRefusal = 'Activate your account.';
    const call = { actor, body: { provider: 'stripe' } };
    expect(JSON.stringify(await harness.at.service.client.request('startTestPayment', callOf(call)))).toContain(
      'Activate your account.',
    );
  });

  it("aren't opened by a ping", async () => {
    const before = stripe.sessions.size;
    await harness.provider.ping();
    expect(stripe.sessions.size).toBe(before);
  });

  it("don't report an expired trial as an unknown payment", async () => {
    await harness.provider.tryCheckout();
    const session = [...stripe.sessions.values()].at(-1)!;
    expect(await harness.outcomeOf(stripe.event('checkout.session.expired', session))).toBe('old-news');
  });
});

describe.each([
  ['alipay', '/v1/alipay-account', 'opened 1', 'ISV权限不足', ['page', 'wap']],
  ['wechat-pay', '/v1/wechat-pay/account', 'refused 1', '产品权限未开通', ['native', 'h5']],
] as const)('checkouts at %s', (provider, accountPath, ofBuyer, reason, [onComputers, onPhones]) => {
  let world: WalletWorld;
  beforeAll(async () => {
    world = await WalletWorld.start(provider);
    world.provider.credentialsHash = 'live';
  });
  afterAll(() => world?.stop());

  it('are reported with the reason once the account loses its products', async () => {
    const at = world.order;
    const placed = await at.order(await at.sale({ currency: 'CNY' }, 100));
    const { paymentId } = accepted(await at.startPayment(placed, { provider })).payment;
    const seen = await observe(at, provider, async () => {
      await world.control('PUT', accountPath, { products: [] });
      return at.service.client.request('use-payment-page', {
        paymentId,
        provider,
        device: 'computer',
        ip: '',
        code: null,
      });
    });
    expect(seen).toMatchObject({ counts: [ofBuyer, 'trial-refused 1'], warnsInPreflight: true });
    expect(seen.log).toContain(reason);
    expect(seen.response).not.toContain(reason);
  });

  describe('stop the payment clock', () => {
    const offer = (...products: string[]) => world.control('PUT', accountPath, { products });

    async function payOn(device: 'computer' | 'phone' | 'wechat'): Promise<void> {
      const at = world.order;
      const placed = await at.order(await at.sale({ currency: 'CNY' }, 100));
      const { paymentId } = accepted(await at.startPayment(placed, { provider })).payment;
      await at.service.client.request('use-payment-page', {
        paymentId,
        provider,
        device,
        ip: '203.0.113.7',
        code: null,
      });
      await at.service.get(CheckoutMonitor).run();
    }

    async function isDown(): Promise<boolean> {
      const outages = world.order.service.get(ProviderOutages);
      for (const signs of outages['signs'].values()) signs.probedAtMs = -Infinity;
      await outages.run();
      return (await world.order.database.query('SELECT FROM outage WHERE ended_at IS NULL')).length > 0;
    }

    beforeEach(async () => {
      await world.order.service.get(Jobs).stop('trial-checkout', 'provider-outages');
      await offer(onComputers, onPhones);
      await isDown();
    });

    it('while every product is refused, and no longer once one works', async () => {
      await offer();
      await payOn('computer');
      expect([await isDown(), await isDown()]).toEqual([true, true]);
      // This buyer only gets as far as Alipay's link or WeChat's login, which proves nothing.
      await payOn(provider === 'alipay' ? 'phone' : 'wechat');
      expect(await isDown()).toBe(true);
      await offer(onComputers);
      expect(await isDown()).toBe(false);
    });

    it.each([
      ['phone', onComputers],
      ['computer', onPhones],
    ] as const)('not if the account only lacks the product for a %s', async (device, product) => {
      await offer(product);
      await payOn(device);
      expect(await isDown()).toBe(false);
    });

    if (provider === 'alipay')
      it("not if the cashier's response is unreadable", async () => {
        const trial = jest.spyOn(world.provider, 'tryCheckout').mockRejectedValue(new ProviderUnavailableError('200'));
        world.order.service.get(ProviderOutages).noteFailure(world.provider);
        const [down, trials] = [await isDown(), trial.mock.calls.length];
        trial.mockRestore();
        expect([down, trials]).toEqual([false, 1]);
      });
  });
});

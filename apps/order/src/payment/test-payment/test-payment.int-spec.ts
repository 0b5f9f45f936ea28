import { ProviderUnavailableError } from '@floodgate/payment-providers';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import type { OrderHarness } from '../../support/order-harness.js';
import { WalletWorld } from '../../support/race-world.js';
import { decide } from '../../support/sandbox-provider-harness.js';
import { StripeHarness } from '../../support/stripe-harness.js';

const actor = { accountId: 'o-1', roles: ['operator'] };
const start = (order: OrderHarness, provider: string, currency?: string) =>
  order.service.client.request('startTestPayment', callOf({ actor, body: { provider, currency } }));
const settle = async (order: OrderHarness, id: string) =>
  accepted(await order.service.client.request('settleTestPayment', callOf({ path: { id } })));

describe('a test payment at Stripe', () => {
  const all = new StripeHarness();
  const { stripe } = all;
  beforeAll(() => all.start());
  afterAll(() => all.stop());

  async function paid() {
    const { id } = accepted(await start(all.at, 'stripe'));
    const session = stripe.sessionOf(id);
    stripe.pay(session);
    return { id, notice: stripe.event('checkout.session.completed', session) };
  }

  it('has the smallest amount, and stays open until it is paid', async () => {
    const { id, amount } = accepted(await start(all.at, 'stripe', 'GBP'));
    expect(amount).toEqual({ amount: 30, currency: 'GBP' });
    expect(await settle(all.at, id)).toEqual({ state: 'open', hasNotice: false, error: null });
    await all.at.database.query(
      `UPDATE test_payment SET expires_at = now() - interval '1 hour' WHERE payment_id = $1`,
      [id],
    );
    expect(await settle(all.at, id)).toMatchObject({ state: 'unpaid' });
  });

  it('is refunded by its webhook, which Stripe must repeat until the refund is made', async () => {
    const { id, notice } = await paid();
    jest.spyOn(all.provider, 'refund').mockRejectedValueOnce(new ProviderUnavailableError('down'));
    await expect(all.outcomeOf(notice)).rejects.toThrow();
    expect(await all.outcomeOf(notice)).toBe('refund');
    expect(await all.provider.money(id)).toMatchObject({ captured: 50, refunded: 50 });
    expect(await settle(all.at, id)).toEqual({ state: 'refunded', hasNotice: true, error: null });
  });

  it('is refunded without a webhook, and only a signed one counts as arrived', async () => {
    const { id, notice } = await paid();
    expect(await all.outcomeOf({ ...notice, headers: { 'stripe-signature': 't=1,v1=00' } })).toBe('BAD_SIGNATURE');
    expect(await settle(all.at, id)).toEqual({ state: 'refunded', hasNotice: false, error: null });
    expect(await all.provider.money(id)).toMatchObject({ captured: 50, refunded: 50 });
  });

  it("is a difference in the provider's statement only until it is refunded", async () => {
    const differences = async () =>
      accepted(await all.at.service.client.request('compareSettlement', callOf({ path: { provider: 'stripe' } })))
        .differences;
    await settle(all.at, (await paid()).id);
    const { id } = await paid();
    expect(await differences()).toMatchObject([{ kind: 'not-here', paymentId: id }]);
    // The comparison does not refund it.
    await settle(all.at, id);
    expect(await differences()).toEqual([]);
  });
});

describe('a test payment at a wallet', () => {
  let world: WalletWorld;
  beforeAll(async () => {
    world = await WalletWorld.start('alipay');
    world.forwards = true;
  });
  afterAll(() => world.stop());

  it.each(['alipay', 'wechat-pay'])('is one fen, and is refunded after its webhook: %s', async (provider) => {
    const { id, amount, way } = accepted(await start(world.order, provider));
    expect(amount).toEqual({ amount: 1, currency: 'CNY' });
    expect(await settle(world.order, id)).toMatchObject({ state: 'open', error: null });
    await decide(way.text ?? (await fetch(way.url!)).url, { outcome: 'capture' });
    await eventually(async () =>
      expect(await settle(world.order, id)).toEqual({ state: 'refunded', hasNotice: true, error: null }),
    );
  });

  it('is refused in a currency or at a provider that cannot take it', async () => {
    expect(await start(world.order, 'alipay', 'EUR')).toMatchObject({ code: 'INVALID_REQUEST' });
    expect(await start(world.order, 'paypal')).toMatchObject({ code: 'NOT_FOUND' });
  });
});

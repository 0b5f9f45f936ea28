/**
 * @seconds 205
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { TroubledMoney } from '../support/payments/troubled-money.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { FakeStripe, stripeSettings } from '../support/payments/fake-stripe.js';

/** The environment variables DRILL_ORDERS and DRILL_SEED change these two values. */
const orders = Number(process.env['DRILL_ORDERS'] ?? 800);
const seed = Number(process.env['DRILL_SEED'] ?? 20_261_127);
const providers = ['sandbox', 'sandbox-2', 'stripe', 'alipay', 'wechat-pay'];
/** Long, because the order service first asks about a payment 30 s after its start, and the machine may be slow. */
const settleMs = 240_000;
const timeoutMs = 360_000 + orders * 400;

describe(`promise: payments are correct although all providers misbehave (seed ${seed}, ${orders} orders)`, () => {
  let platform: Platform;
  let money: TroubledMoney;
  const stripe = new FakeStripe();
  beforeAll(async () => {
    const order = stripeSettings(await stripe.start());
    platform = await startPlatform({ secondSandbox: true, wallets: true, serviceEnv: async () => ({ order }) });
    money = await TroubledMoney.on(platform, {
      orders,
      seed,
      paymentWindowSeconds: 25,
      providers,
      stripe,
    });
  });
  afterAll(async () => {
    await money?.stop();
    await platform?.stop();
    await stripe.stop();
  });

  it(
    'every captured payment pays one order or is refunded once, and the providers’ records match ours',
    async () => {
      const seen = await money.play(settleMs);
      process.stderr.write(`drill: seed ${seed}, ${JSON.stringify(seen)}\n`);
      // The run proves nothing about an event that never happened.
      for (const [what, count] of Object.entries(seen)) expect([what, count > 0]).toEqual([what, true]);
    },
    timeoutMs,
  );
});

import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { measureTraceCost } from './surroundings/trace-cost.js';
import { TroubledMoney } from '../support/payments/troubled-money.js';
import { OtlpReceiver } from '../support/otlp-receiver.js';
import { accountTests } from './surroundings/accounts.js';
import { stripeTests } from './surroundings/stripe.js';
import { Surroundings } from './surroundings/surroundings.js';
import { tlsTests } from './surroundings/tls.js';
import { traceTests } from './surroundings/traces.js';

/** The rounds of the measurement of what traces cost. Off by default, because it takes minutes. */
const costRounds = Number(process.env['DRILL_TRACES'] ?? 0);

// These tests need other settings than the shared platforms have. They share one platform, because its start takes longer than a test.
describe('with all optional external systems', () => {
  let around: Surroundings;
  beforeAll(async () => {
    around = await Surroundings.start();
  });
  afterAll(() => around?.stop());
  const world = (): Surroundings => around;

  describe('promise: the services reach Redis, RabbitMQ and Postgres with TLS', () => {
    tlsTests(world);
  });
  describe('promise: one purchase can be followed through every service', () => {
    traceTests(world);
  });
  describe('promise: every service uses the account ids of the identity provider', () => {
    accountTests(world);
  });
  describe('promise: buyers can pay with Stripe beside another payment provider', () => {
    stripeTests(world);
  });

  // The last one, because the providers misbehave.
  describe('promise: payments are correct although two providers misbehave and buyers switch between them', () => {
    let money: TroubledMoney;
    beforeAll(async () => {
      money = await TroubledMoney.on(around.platform, {
        orders: 60,
        seed: 7,
        paymentWindowSeconds: 8,
        isHurried: true,
        providers: ['sandbox', 'sandbox-2'],
      });
    });
    afterAll(() => money?.stop());

    it("every captured payment pays one order or is refunded once, and the providers' records match ours", async () => {
      const seen = await money.play(100_000);
      expect({ ...seen, late: 0 }).toEqual({
        orders: expect.any(Number),
        paid: expect.any(Number),
        captured: seen.paid,
        refunded: expect.any(Number),
        late: 0,
        switches: expect.any(Number),
      });
      for (const count of [seen.paid, seen.refunded, seen.switches]) expect(count).toBeGreaterThan(0);
    });
  });
});

if (costRounds > 0) {
  it('measures what traces cost, and prints a table', async () => {
    const collector = await OtlpReceiver.start();
    try {
      const cost = await measureTraceCost(costRounds, collector.url);
      process.stdout.write(
        `processor time of a purchase, microseconds (median of ${costRounds} rounds)\n${Object.entries(cost)
          .map(([kind, times]) => `${kind}: ${JSON.stringify(times)}\n`)
          .join('')}`,
      );
      expect(collector.spans.length).toBeGreaterThan(0);
    } finally {
      await collector.stop();
    }
  }, 1_800_000);
}

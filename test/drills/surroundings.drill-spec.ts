/**
 * @seconds 95
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { measureTraceCost } from './surroundings/trace-cost.js';
import { OtlpReceiver } from '../support/monitoring/otlp-receiver.js';
import { accountTests } from './surroundings/accounts.js';
import { orderTraceTests } from './surroundings/order-traces.js';
import { rotationTests } from './surroundings/rotation.js';
import { stripeTests } from './surroundings/stripe.js';
import { Surroundings } from './surroundings/surroundings.js';
import { tlsTests } from './surroundings/tls.js';
import { traceTests } from './surroundings/traces.js';

/** The rounds of the measurement of what traces cost. Off by default, because it takes minutes. */
const costRounds = Number(process.env['DRILL_TRACES'] ?? 0);

// These tests share one platform, because its start takes longer than a test.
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
    orderTraceTests(world);
  });
  describe('promise: every service uses the account ids of the identity provider', () => {
    accountTests(world);
  });
  describe('promise: buyers can pay with Stripe beside another payment provider', () => {
    stripeTests(world);
  });
  describe('promise: the secrets that are shared with a payment provider can be changed during a sale', () => {
    rotationTests(world);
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

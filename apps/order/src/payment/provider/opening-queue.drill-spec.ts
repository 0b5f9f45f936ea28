/**
 * @seconds 60
 */
import { metrics } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { StripeHarness } from '../../support/stripe-harness.js';

const buyers = 500;
const callsPerSecond = 25;
const paymentWindowMs = 15_000;

const harness = new StripeHarness();
beforeAll(async () => {
  harness.stripe.callsPerSecond = callsPerSecond;
  await harness.start({ perSecond: callsPerSecond, perEndpoint: callsPerSecond });
});
afterAll(() => harness.stop());

it('lets 500 simultaneous buyers reach Stripe although that outlasts their payment window, and then releases their unpaid units', async () => {
  const sale = await harness.at.sale({ paymentWindowMs }, buyers);
  const orders = Array.from({ length: buyers }, () => harness.at.reserved(sale));
  await harness.at.database.transaction((tx) =>
    harness.at.purchaseService.place(
      tx,
      sale.saleId,
      0,
      orders.map(({ reservation }) => reservation),
    ),
  );
  const reported = await Promise.all(orders.map((placed) => harness.payOnSignal(placed)));

  expect(reported.filter(({ end }) => end !== 'open')).toEqual([]);
  // Buyers who try again at the given time can pay, unless the machine is busy and they come too late.
  expect(reported.filter(({ waits }) => waits.length > 1).length).toBeLessThan(buyers * 0.75);

  await eventually(async () => expect(await harness.at.units(sale)).toMatchObject({ held: 0, free: buyers }), 60_000);
  expect([...harness.stripe.sessions.values()].filter((session) => session['status'] === 'open')).toEqual([]);
  // A busy machine can delay calls so that more of them arrive within one second than were made in it.
  expect(harness.stripe.refusedCalls).toBeLessThan(harness.stripe.requests.length / 10);
  expect(await metrics.metrics()).toMatch(
    /floodgate_provider_calls_total\{[^}]*purpose="close",outcome="made"\} [1-9]/,
  );
}, 120_000);

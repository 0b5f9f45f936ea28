import { randomUUID } from 'node:crypto';
import { Jobs } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { OrderHarness } from '../../support/order-harness.js';
import { StripeHarness, type StartedPayment } from '../../support/stripe-harness.js';
import { SettlementService } from '../settlement/settlement.service.js';

const harness = new StripeHarness();
const { stripe } = harness;
beforeAll(() => harness.start());
afterEach(() => {
  stripe.trouble = 'none';
  stripe.aheadMs = 0;
  jest.restoreAllMocks();
});
afterAll(() => harness.stop());

const dayMs = 86_400_000;
const run = (job: string) => harness.at.service.get(Jobs).run(job);
const documentOf = async ({ placed }: StartedPayment) =>
  (await harness.at.service.client.request('describe-orders', { rids: [placed.rid], actor: null })).orders[0]!;

/** The order's state, its hold, and the state of its dispute. */
async function seen(order: StartedPayment): Promise<unknown[]> {
  const { state, hold, payments } = await documentOf(order);
  return [state, hold, payments[0]!.dispute];
}

function reconcile(daysAhead: number): Promise<string> {
  const day = new Date(Date.now() + daysAhead * dayMs).toISOString().slice(0, 10);
  return harness.at.service.get(SettlementService).request(harness.provider, day, dayMs);
}

describe('a dispute', () => {
  it.each([
    ['won', 'PAID'],
    ['lost', 'RELEASED'],
  ] as const)('holds the order until it is %s, and late webhooks change nothing', async (result, state) => {
    const order = await harness.paid();
    const created = stripe.dispute(order.session);
    expect(await harness.outcomeOf(created)).toBe('dispute-noted');
    expect(await seen(order)).toEqual(['PAID', 'dispute', 'open']);
    const updated = stripe.advanceDispute(order.session, 'under_review');
    for (const event of [stripe.advanceDispute(order.session, result), updated, created]) {
      await harness.outcomeOf(event);
      expect(await seen(order)).toEqual([state, undefined, result]);
    }
  });

  it('holds an order whose capture is reported later', async () => {
    const order = await harness.started();
    const session = stripe.sessionOf(order.paymentId);
    stripe.pay(session);
    await harness.outcomeOf(stripe.dispute(session));
    await harness.outcomeOf(stripe.event('checkout.session.completed', session));
    expect(await seen(order)).toEqual(['PAID', 'dispute', 'open']);
  });

  it('ignores a slow reading that a later one has overtaken', async () => {
    const order = await harness.paid();
    jest.spyOn(harness.provider, 'dispute').mockImplementationOnce(async () => {
      await harness.outcomeOf(stripe.advanceDispute(order.session, 'needs_response'));
      return { state: 'inquiry', lostAmount: 0 };
    });
    await harness.outcomeOf(stripe.dispute(order.session, { isInquiry: true }));
    expect(await seen(order)).toEqual(['PAID', 'dispute', 'open']);
  });

  it('records a partial loss, and holds the order while another dispute is open', async () => {
    const order = await harness.paid();
    for (const amount of [50, 100]) stripe.dispute(order.session, { amount });
    await harness.outcomeOf(stripe.advanceDispute(order.session, 'lost'));
    expect(await documentOf(order)).toMatchObject({ hold: 'dispute', money: { returned: { amount: 100 } } });
  });

  it('is found by the poll if its webhook fails, and no instance polls again for a quarter of an hour', async () => {
    const order = await harness.paid();
    stripe.trouble = 'break';
    expect(await harness.outcomeOf(stripe.dispute(order.session))).toBe('UNAVAILABLE');
    stripe.trouble = 'none';
    await run('dispute-poll');
    expect(await seen(order)).toEqual(['PAID', 'dispute', 'open']);

    const other = await OrderHarness.start(undefined, harness.at, () => [harness.provider]);
    const lists = jest.spyOn(harness.provider, 'disputes');
    const pollBoth = () => Promise.all([run('dispute-poll'), other.service.get(Jobs).run('dispute-poll')]);
    const pass = (minutes: number) =>
      harness.at.database.query('UPDATE dispute_poll SET polled_at = polled_at - make_interval(mins => $1)', [minutes]);
    try {
      await pollBoth();
      expect(lists).toHaveBeenCalledTimes(0);
      for (let round = 0; round < 6; round++) await pass(5).then(pollBoth);
      expect(lists).toHaveBeenCalledTimes(2);
    } finally {
      await other.stop();
    }
  });

  it('is found by reconciliation when it is lost weeks later, without any webhook', async () => {
    const order = await harness.paid();
    stripe.dispute(order.session);
    stripe.aheadMs = 40 * dayMs;
    stripe.advanceDispute(order.session, 'lost');
    await reconcile(40);
    expect(await seen(order)).toEqual(['RELEASED', undefined, 'lost']);
  });
});

describe('a refund', () => {
  const actor = { accountId: 'olga', roles: ['operator'] };
  const refund = ({ placed: { rid } }: StartedPayment, what: object) =>
    harness.at.service.client.request('refund-order', { actor, rid, key: randomUUID(), reason: 'Goodwill', ...what });

  it('by staff is allowed during an inquiry, and refused during a chargeback', async () => {
    const order = await harness.paid();
    const part = { amount: { amount: 10, currency: 'GBP' } };
    await harness.outcomeOf(stripe.dispute(order.session, { isInquiry: true }));
    expect(await seen(order)).toEqual(['PAID', 'dispute', 'inquiry']);
    expect(await refund(order, part)).toMatchObject({ ok: true });
    await harness.outcomeOf(stripe.advanceDispute(order.session, 'needs_response'));
    for (const what of [part, { units: 'sell' }])
      expect(await refund(order, what)).toMatchObject({ code: 'INVALID_TRANSITION', reason: 'payment-disputed' });
  });

  it.each([
    ['won', 1],
    ['lost', 0],
  ] as const)('for a cancelled sale waits until the dispute is %s', async (result, refunds) => {
    const { placed, paymentId, session } = await harness.paid();
    const { database, orders } = harness.at;
    await harness.outcomeOf(stripe.dispute(session));
    await database.transaction((tx) => orders.startRefunding(tx, placed.saleId, [placed.rid], 'sale-withdrawn'));
    await eventually(async () =>
      expect(
        await database.query('SELECT refusals, last_error FROM refund WHERE payment_id = $1', [paymentId]),
      ).toEqual([{ refusals: 0, last_error: 'waiting for a dispute to be decided' }]),
    );
    stripe.advanceDispute(session, 'under_review');
    await harness.outcomeOf(stripe.advanceDispute(session, result));
    await database.query('UPDATE refund SET next_attempt_at = now() WHERE payment_id = $1', [paymentId]);
    await eventually(async () => expect(await harness.at.state(placed)).toBe('CLOSED sale-withdrawn'));
    expect(stripe.refundsOf(session)).toHaveLength(refunds);
  });
});

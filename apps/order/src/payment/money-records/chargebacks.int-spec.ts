import { randomUUID } from 'node:crypto';
import type { OrderEvent } from '@floodgate/contracts';
import { Jobs } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { compareStatement } from '../../records/reconcile/compare-statement.js';
import { PostgresRecordsStore } from '../../records/reconcile/postgres-records.store.js';
import { accepted } from '../../support/accepted.js';
import { SaleExportHarness } from '../../support/sale-export-harness.js';
import { StripeHarness } from '../../support/stripe-harness.js';
import { ProviderStatement, type StatementPayment } from '../provider/provider-statement.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';
import { differencesOf } from '../settlement/settlement-differences.js';
import { SettlementRecordsStore } from '../settlement/settlement-records.store.js';

const harness = new StripeHarness();
const { stripe } = harness;
let exporter: SaleExportHarness;
beforeAll(
  () => harness.start(undefined, async (...options) => (exporter = await SaleExportHarness.start(...options)).at),
  60_000,
);
afterAll(async () => {
  await exporter.stop();
  await stripe.stop();
});

type Paid = Awaited<ReturnType<StripeHarness['paid']>>;
const actor = { accountId: 'olga', roles: ['operator'] };

const documentOf = async ({ placed }: Paid) =>
  (await harness.at.service.client.request('describe-orders', { rids: [placed.rid], actor: null })).orders[0]!;
const decide = ({ session }: Paid, status: 'won' | 'lost') => harness.outcomeOf(stripe.advanceDispute(session, status));
const refund = ({ placed: { rid } }: Paid, what: object) =>
  harness.at.service.client.request('refund-order', { actor, rid, key: randomUUID(), reason: 'Goodwill', ...what });
const heard = (name: string, { placed }: Paid): OrderEvent[] =>
  harness.at.service.heard
    .flatMap((message) => (message.name === name ? (message.body as { orders: OrderEvent[] }).orders : []))
    .filter(({ rid }) => rid === placed.rid);

/** The order's state and hold, and its money: returned, waiting and kept. */
async function books(order: Paid): Promise<unknown[]> {
  const { state, hold, money } = await documentOf(order);
  return [state, hold, money.returned.amount, money.waiting.amount, money.kept.amount];
}

/** An order of 250 whose dispute over `amount` is lost. */
async function lost(amount = 250): Promise<Paid> {
  const order = await harness.paid();
  await harness.outcomeOf(stripe.dispute(order.session, { amount }));
  await decide(order, 'lost');
  return order;
}

/** An order of 250 whose sale was cancelled during a dispute over `amount`, which was then lost. */
async function lostWhileRefunding(amount: number): Promise<Paid> {
  const order = await harness.paid();
  const { database, orders } = harness.at;
  const { saleId, rid } = order.placed;
  await harness.outcomeOf(stripe.dispute(order.session, { amount }));
  await database.transaction((tx) => orders.startRefunding(tx, saleId, [rid], 'sale-withdrawn'));
  await eventually(async () => expect(await books(order)).toEqual(['PAID', 'dispute', 0, 250, 0]));
  await decide(order, 'lost');
  return order;
}

async function poll(): Promise<void> {
  await harness.at.database.query('DELETE FROM dispute_poll');
  await harness.at.service.get(Jobs).run('dispute-poll');
}

/** What reconciliation, the audit and the offline verifier object to. */
async function objections({ placed: { saleId }, paymentId }: Paid): Promise<unknown[]> {
  const { service } = harness.at;
  const ours = await service.get(SettlementRecordsStore).one('stripe', paymentId);
  const records = await service.get(PostgresRecordsStore).read(saleId);
  const statement = await service.get(ProviderStatement).payments(saleId);
  const findings = await exporter.findingsOf(await exporter.exported(saleId));
  return [
    ...differencesOf(ours, await harness.provider.money(paymentId)),
    ...compareStatement(records!, statement as StatementPayment[]).errors,
    ...(findings ? [findings] : []),
  ];
}

describe('a lost dispute', () => {
  it('over less than the payment holds the order until its units have left', async () => {
    const order = await lost(243);
    expect(await books(order)).toEqual(['PAID', 'dispute', 243, 0, 7]);
    expect(await objections(order)).toEqual([]);
    await harness.at.service.client.request('note-shipments', { rids: [order.placed.rid], isShipped: true });
    expect((await documentOf(order)).hold).toBeUndefined();
  });

  it('ends the held order when staff refund it, and leaves what Stripe refuses to an operator', async () => {
    const order = await lost(243);
    accepted(await refund(order, { units: 'sell' }));
    await eventually(async () =>
      expect(await documentOf(order)).toMatchObject({
        refunding: true,
        refunds: [{ chargeback: true }, { amount: { amount: 7 }, failedAt: expect.any(String) }],
      }),
    );
  });

  it('is not announced as a refund, whether it takes all of the money or a part', async () => {
    const [part, whole] = [await lost(243), await lost()];
    await eventually(() => expect(heard('order.closed', whole)).toMatchObject([{ chargedBack: 250 }]));
    expect(heard('order.part-refunded', part)).toEqual([]);
    for (const order of [part, whole]) expect((await documentOf(order)).refund).toBeUndefined();
  });

  it("lowers what the buyer's receipt keeps, but isn't called a refund there", async () => {
    const saleId = randomUUID().slice(0, 8);
    const item = { ...(await harness.at.sale()).items[0]!, itemId: `${saleId}-1`, taxRate: 25 };
    const order = await harness.paid(await harness.at.order(await harness.at.sale({ saleId, items: [item] })));
    await harness.outcomeOf(stripe.refundByHand(order.session, 50));
    await harness.outcomeOf(stripe.dispute(order.session, { amount: 100 }));
    await decide(order, 'lost');
    expect(await books(order)).toEqual(['PAID', 'dispute', 150, 0, 100]);
    const { accountId, rid } = order.placed;
    const call = { actor: { accountId, roles: [] }, path: { id: rid } };
    expect(accepted(await harness.at.service.client.request('getReceipt', callOf(call)))).toMatchObject({
      paid: { amount: 250 },
      refunds: [{ amount: { amount: 50 } }],
      chargebacks: [{ amount: { amount: 100 } }],
      kept: { amount: 100 },
      tax: [{ kept: { gross: 100 } }],
    });
  });

  it('is told apart from a refund, even if the webhook of that refund reveals it', async () => {
    const order = await harness.paid();
    const refunded = stripe.refundByHand(order.session, 50);
    stripe.dispute(order.session, { amount: 100 });
    stripe.advanceDispute(order.session, 'lost');
    await harness.outcomeOf(refunded);
    await eventually(() =>
      expect(heard('order.part-refunded', order)).toMatchObject([{ part: { amount: 50 }, returned: 50 }]),
    );
    expect(await books(order)).toEqual(['PAID', undefined, 150, 0, 100]);
  });

  it('reduces a waiting refund, so that the buyer is not paid twice', async () => {
    expect(await books(await lostWhileRefunding(243))).toEqual(['PAID', undefined, 243, 7, 0]);
  });
});

describe('a reversed chargeback', () => {
  it('counts as kept money everywhere, tells the shop, and does not reopen the order', async () => {
    const order = await lost();
    const units = await harness.at.units(order.placed);
    await decide(order, 'won');
    expect(await books(order)).toEqual(['RELEASED', undefined, 0, 0, 250]);
    expect(await documentOf(order)).toMatchObject({
      payments: [{ state: 'CAPTURED', dispute: 'won' }],
      refunds: [{ chargeback: true, amount: { amount: 0 }, reversal: { amount: { amount: 250 } } }],
    });
    expect(await harness.at.units(order.placed)).toEqual(units);
    expect(await objections(order)).toEqual([]);
    // One for the loss, and one for its reversal.
    const changesAfterEnd = () => heard('order.changed', order).filter(({ state }) => state === 'RELEASED');
    await eventually(() => expect(changesAfterEnd()).toHaveLength(2));
  });

  it('explains no more kept money to the verifier than the bank has returned', async () => {
    const order = await lost();
    await decide(order, 'won');
    const from = await exporter.exported(order.placed.saleId);
    const forged = exporter.forged(({ payments }) => void (payments[0]!['reinstated'] = 249), { from });
    expect(await exporter.findingsOf(forged)).toContain('is CLOSED, its payment');
  });

  it('lifts the hold of an order that goes on', async () => {
    const order = await lost(243);
    await decide(order, 'won');
    expect(await books(order)).toEqual(['PAID', undefined, 0, 0, 250]);
    expect(await objections(order)).toEqual([]);
  });

  it('can be refunded in the dashboard, even before its webhook arrives, and the buyer is told', async () => {
    const order = await lost();
    const won = stripe.advanceDispute(order.session, 'won');
    for (const event of [stripe.refundByHand(order.session, 100), won]) await harness.outcomeOf(event);
    expect(await books(order)).toEqual(['RELEASED', undefined, 100, 0, 150]);
    expect(await objections(order)).toEqual([]);
    await harness.outcomeOf(stripe.refundByHand(order.session, 150));
    expect(await books(order)).toEqual(['RELEASED', undefined, 250, 0, 0]);
    expect(await objections(order)).toEqual([]);
    await eventually(() =>
      expect(heard('order.part-refunded', order)).toMatchObject([{ part: { amount: 100 } }, { part: { amount: 150 } }]),
    );
  });

  it('makes the refund that the chargeback had replaced', async () => {
    const order = await lostWhileRefunding(250);
    expect(await books(order)).toEqual(['RELEASED', undefined, 250, 0, 0]);
    await decide(order, 'won');
    await eventually(() => expect(heard('order.part-refunded', order)).toMatchObject([{ part: { amount: 250 } }]));
    expect(stripe.refundsOf(order.session)).toMatchObject([{ amount: 250 }]);
    expect(await objections(order)).toEqual([]);
  });

  it('is found by the poll while another dispute of the payment stays lost', async () => {
    const order = await lost(50);
    await harness.outcomeOf(stripe.dispute(order.session, { amount: 100 }));
    await decide(order, 'lost');
    stripe.advanceDispute(order.session, 'won');
    await poll();
    expect(await books(order)).toEqual(['PAID', 'dispute', 50, 0, 200]);
    expect((await documentOf(order)).refunds.map(({ reversal }) => reversal?.amount.amount)).toEqual([undefined, 100]);
  });

  it('is restored by the poll if a slow reading books the chargeback again', async () => {
    const order = await lost(243);
    const slow = await harness.provider.read(order.paymentId);
    await decide(order, 'won');
    await harness.at.service.get(PaymentWebhookHandler).handleResponse('stripe', slow!, '.slow');
    await poll();
    expect(await books(order)).toEqual(['PAID', undefined, 0, 0, 250]);
  });

  it('is found even though an earlier release booked it as a refund and saw the reversal', async () => {
    const order = await harness.paid();
    await harness.outcomeOf(stripe.refundByHand(order.session, 50));
    await harness.outcomeOf(stripe.dispute(order.session, { amount: 200 }));
    await decide(order, 'lost');
    stripe.advanceDispute(order.session, 'won');
    for (const change of [
      `refund SET is_chargeback = false, reason = 'made at the provider'`,
      `dispute SET state = 'won', lost_amount = NULL`,
    ])
      await harness.at.database.query(`UPDATE ${change} WHERE payment_id = $1`, [order.paymentId]);
    await poll();
    expect(await books(order)).toEqual(['RELEASED', undefined, 50, 0, 200]);
    expect((await documentOf(order)).refunds.map(({ chargeback }) => chargeback)).toEqual([undefined, true]);
    expect(await objections(order)).toEqual([]);
  });
});

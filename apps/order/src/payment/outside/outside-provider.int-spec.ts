import { randomUUID } from 'node:crypto';
import type { Actor, RequestOf, ReleaseReason, SaleDocument, View } from '@floodgate/contracts';
import type { ProviderWebhook } from '@floodgate/payment-providers';
import { Jobs } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { StuckSagaStore } from '../../parked/stuck-saga/stuck-saga.store.js';
import type { PaymentState } from '../../purchase/money/payment-states.js';
import { isSold, type OrderState } from '../../purchase/order/order-transitions.js';
import { PurchaseService } from '../../purchase/place-order/purchase.service.js';
import { accepted } from '../../support/accepted.js';
import { currency, OrderHarness, price, type Placed } from '../../support/order-harness.js';
import { paymentWebhook } from '../../support/payment-webhook.js';
import { OutsideMoneyStore, shopPaymentId } from '../money-records/outside-money.store.js';
import { PaymentStore } from '../money-records/payment.store.js';
import { RefundStore } from '../money-records/refund.store.js';
import { PaymentPoller } from '../check/payment-poller.js';
import { Sweeper } from '../closing/sweeper/sweeper.js';
import { OutsideProvider } from '../provider/outside-provider.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';
import {
  orderEvents,
  paymentRace,
  raceStates,
  type OrderEvent,
  type RaceAction,
  type RaceState,
} from '../race/payment-race.js';
import { RefundWorker } from '../refund/refund-worker.js';
import { ShopMoney } from './shop-money.js';

const merchant = { accountId: 'm-1', roles: ['merchant'] };

let at: OrderHarness;
let sale: SaleDocument;
beforeAll(async () => {
  at = await OrderHarness.start(undefined, undefined, (database) => [
    new OutsideProvider(new OutsideMoneyStore(database)),
  ]);
  await at.service.get(Jobs).stop('refund', 'payment-poller', 'sweeper', 'reacquire');
  sale = await at.sale({}, 500);
}, 60_000);
afterAll(() => at.stop());

type Changes = Partial<RequestOf<'reportMoney'>['body']> & { actor?: Actor; rid?: string };

const report = (placed: Placed, { actor = merchant, rid = placed.rid, ...changes }: Changes = {}) =>
  at.service.client.request(
    'reportMoney',
    callOf({
      actor,
      path: { id: rid },
      body: { state: 'captured', reference: 'till-7', ...changes },
    }),
  );

async function reported(placed: Placed, changes: Changes = {}): Promise<View.ReportedMoneyView> {
  return accepted(await report(placed, changes));
}

const refundsOf = (placed: Placed) =>
  at.database.query<{ state: string; amount: number; isPart: boolean }>(
    'SELECT state, amount::int AS amount, is_part AS "isPart" FROM refund WHERE rid = $1 ORDER BY created_at, number',
    [placed.rid],
  );

/** A payment that the shop took and reported, and whose capture was handled as `state` and `pays` say. */
async function payment(placed: Placed, state: PaymentState, pays = false): Promise<string> {
  const paymentId = `shop-${randomUUID()}`;
  const { saleId, rid: orderId } = placed;
  const money = { paymentId, saleId, orderId, amount: price, currency, paid: null, reportedBy: 'm-1' };
  await at.database.transaction((tx) =>
    at.service.get(OutsideMoneyStore).addAll(tx, [{ ...money, reference: randomUUID() }], 'CLOSED'),
  );
  await at.database.query('UPDATE payment SET state = $2, pays = $3 WHERE payment_id = $1', [paymentId, state, pays]);
  return paymentId;
}

async function orderAt(state: RaceState): Promise<Placed> {
  const [name, reason] = state.split(' ') as [OrderState, ReleaseReason | undefined];
  return at.orderIn(name, { sale, ...(reason ? { reason } : {}) });
}

const handle = (webhook: ProviderWebhook) => at.service.get(PaymentWebhookHandler).handle('outside', webhook);

/** The order's state after each action, if it changes. */
const after: Partial<Record<RaceAction, string>> = {
  'mark-paid': 'PAID',
  'end-refunded': 'CLOSED cancelled-by-buyer',
  'finish-refund': 'CLOSED sale-withdrawn',
  decline: 'CLOSED payment-declined',
};

describe('the payment race with money that the shop took', () => {
  const cells = raceStates.flatMap((state) =>
    orderEvents.map((event): [RaceState, OrderEvent, RaceAction] => [state, event, paymentRace[state][event]]),
  );

  it.each(cells)('%s × %s → %s', async (state, event, action) => {
    const placed = await orderAt(state);
    const before = await at.state(placed);
    const expected = after[action] ?? (action === 'close' ? 'CLOSED payment-timeout' : before);
    if (event === 'captured') {
      if (isSold((await at.row(placed)).state)) await payment(placed, 'CAPTURED', true);
      const { refunds, money } = await reported(placed);
      expect(money).toBe('CAPTURED');
      expect(refunds.map(({ amount }) => amount)).toEqual(action === 'mark-paid' ? [] : [{ amount: price, currency }]);
    } else if (event === 'refunded' || event === 'extra-refunded') {
      const paymentId = await payment(placed, 'CAPTURED', event === 'refunded');
      await at.database.query(`UPDATE outside_money SET returned = amount WHERE payment_id = $1`, [paymentId]);
      expect(await handle(paymentWebhook(placed, paymentId, 'refunded'))).toBe(action);
      expect(await refundsOf(placed)).toEqual([{ state: 'DONE', amount: price, isPart: false }]);
    } else {
      expect(await handle(paymentWebhook(placed, await payment(placed, 'OPEN'), event))).toBe(action);
    }
    expect(await at.state(placed)).toBe(expected);
  });

  it.each(raceStates.map((state) => [state] as const))(
    '%s: reports that are wrong, repeated or old leave the order as it is',
    async (state) => {
      const placed = await orderAt(state);
      const paymentId = await payment(placed, 'CAPTURED');
      const before = await at.row(placed);
      const first = paymentWebhook(placed, paymentId, 'captured');
      const webhooks: [string, Partial<ProviderWebhook>][] = [
        ['old-news', {}],
        ['repeated', {}],
        ['altered', { type: 'payment.refunded' }],
        ['unknown-payment', { id: randomUUID(), paymentId: 'shop-unknown' }],
        ['unknown-type', { id: randomUUID(), type: 'payment.dreamt' }],
        ['unknown-order', { id: randomUUID(), orderId: 'Sale1.AAAAAAAAAAAAAAAAAAAAAA' }],
        ['wrong-amount', { id: randomUUID(), amount: { amount: price + 1, currency } }],
        ['part-refunded', { id: randomUUID(), type: 'payment.partly-refunded', amount: { amount: 1, currency } }],
        ['refund-failed', { id: randomUUID(), type: 'payment.refund-failed', amount: { amount: 1, currency } }],
      ];
      for (const [outcome, changes] of webhooks) expect(await handle({ ...first, ...changes })).toBe(outcome);
      const callback = { provider: 'outside', headers: {}, body: Buffer.from('{}').toString('base64') };
      expect(await at.service.client.request('payment-notice', callback)).toMatchObject({ code: 'BAD_SIGNATURE' });
      expect(await at.row(placed)).toEqual(before);
    },
  );
});

describe('a payment that the shop reports', () => {
  it('pays the order once, however often it is reported, and keeps what the buyer really paid', async () => {
    const placed = await at.order(sale);
    const paid = { amount: 200, currency };
    const responses = await Promise.all([1, 2, 3].map(() => reported(placed, { paid })));
    expect(new Set(responses.map((one) => JSON.stringify(one))).size).toBe(1);
    expect(responses[0]).toMatchObject({ orderId: placed.rid, state: 'PAID', money: 'CAPTURED', refunds: [] });
    expect(await at.entries(placed)).toEqual(['HOLD', 'SELL']);
    const { orders } = await at.service.client.request('describe-orders', { rids: [placed.rid], actor: null });
    expect(orders[0]!.payments).toEqual([
      expect.objectContaining({ provider: 'outside', reference: 'till-7', paid, amount: { amount: price, currency } }),
    ]);
    expect(await report(placed, { paid: { amount: 201, currency } })).toMatchObject({
      code: 'INVALID_REQUEST',
      extra: { errors: [{ path: '/paid' }] },
    });
  });

  it('closes the payment that the buyer has started at another provider', async () => {
    const placed = await at.order(sale);
    const { paymentId } = await at.payment(placed);
    expect(await reported(placed)).toMatchObject({ state: 'PAID' });
    expect(
      (await at.database.query('SELECT FROM payment WHERE payment_id = $1 AND state = $2', [paymentId, 'CLOSED']))
        .length,
    ).toBe(1);
  });

  it('pays the order also if its time to pay ends before the report is handled', async () => {
    const placed = await at.order(sale);
    const order = await at.row(placed);
    const reported = { state: 'captured', reference: 'till-8' } as const;
    await at.database.transaction((tx) => at.service.get(ShopMoney).record(tx, merchant, order, reported));
    await at.database.query('UPDATE orders SET pay_by = clock_timestamp() WHERE rid = $1', [placed.rid]);
    // Like the job, which runs twice a second: a run closes nothing while the service doubts that buyers can reach it.
    await eventually(async () => {
      await at.service.get(Sweeper).sweep(new AbortController().signal);
      expect(await at.state(placed)).toBe('PAID');
    });
  });

  it('pays the order also if the service died before it handled the report', async () => {
    const placed = await at.order(sale);
    const paymentId = await payment(placed, 'CLOSED');
    // The payments of earlier tests may be due by now, and polling them would start more refunds.
    await at.database.query(`UPDATE payment SET next_ask_at = 'infinity'`);
    await at.database.query('UPDATE payment SET next_ask_at = clock_timestamp() WHERE payment_id = $1', [paymentId]);
    await at.service.get(PaymentPoller).run(new AbortController().signal);
    expect(await at.state(placed)).toBe('PAID');
  });

  it('of another merchant or of an unknown order is refused', async () => {
    const placed = await at.order(sale);
    const stranger = { accountId: 'm-2', roles: ['merchant', 'operator'] };
    expect(await report(placed, { actor: stranger })).toMatchObject({ code: 'NOT_FOUND' });
    expect(await report({ ...placed, rid: 'Sale1.AAAAAAAAAAAAAAAAAAAAAA' })).toMatchObject({ code: 'NOT_FOUND' });
    expect(await at.state(placed)).toBe('PENDING');
  });

  it("of a free order may name the shop's own fee, and its refund ends the order", async () => {
    const free = await at.sale({ items: [{ ...sale.items[0]!, itemId: 'free-1', price: 0 }] });
    const order = at.reserved(free);
    await at.database.transaction((tx) => at.purchaseService.place(tx, free.saleId, 0, [order.reservation]));
    expect(await report(order)).toMatchObject({ code: 'INVALID_TRANSITION', reason: 'order-is-free' });
    const paid = { amount: 499, currency };
    expect(await reported(order, { paid })).toMatchObject({ state: 'PAID', money: 'CAPTURED', refunds: [] });
    expect(await reported(order, { state: 'refunded', paid })).toMatchObject({ state: 'PAID' });
    expect(await reported(order, { state: 'refunded', units: 'sell' })).toMatchObject({ state: 'RELEASED' });
  });

  it('cannot be started by a buyer', async () => {
    const placed = await at.order(sale);
    expect(await at.startPayment(placed, { provider: 'outside' })).toMatchObject({
      code: 'INVALID_REQUEST',
      extra: { errors: [{ path: '/provider', message: 'must be sandbox' }] },
    });
  });
});

describe('a refund that only the shop can make', () => {
  const returned: Placed[] = [];
  /** What alerts count: refunds that failed, and orders whose refund does not end. */
  const alarming = async () => [
    await at.service.get(RefundStore).failed(),
    (await at.service.get(StuckSagaStore).tally()).find(({ kind }) => kind === 'refunding')?.count,
  ];
  const work = () => at.service.get(RefundWorker).run();
  const refundOrder = (placed: Placed, request: Partial<RequestOf<'refund-order'>>) =>
    at.service.client.request('refund-order', {
      actor: merchant,
      rid: placed.rid,
      key: randomUUID(),
      reason: 'r',
      ...request,
    });

  it('waits until the shop reports it, without an alarm, and then ends the order', async () => {
    // The refunds of the tests before this one.
    await work();
    const before = await alarming();
    const placed = await at.order(sale);
    returned.push(placed);
    await reported(placed);
    expect(await refundOrder(placed, { units: 'sell' })).toMatchObject({ ok: true });
    await work();
    await work();
    expect(await at.state(placed)).toBe('REFUNDING cancelled-by-buyer');
    expect(await alarming()).toEqual(before);
    const {
      refunds: [refund],
    } = await reported(placed);
    expect(refund!.amount).toEqual({ amount: price, currency });
    const done = { state: 'refunded', refundId: refund!.id } as const;
    expect(await reported(placed, done)).toMatchObject({ state: 'RELEASED', money: 'REFUNDED', refunds: [] });
    expect(await reported(placed, done)).toMatchObject({ state: 'RELEASED', money: 'REFUNDED', refunds: [] });
    expect(await at.entries(placed)).toEqual(['HOLD', 'SELL', 'RELEASE']);
  });

  it('can be a part of the money: the order stays, and each part counts once', async () => {
    const placed = await at.order(sale);
    returned.push(placed);
    await reported(placed);
    for (const amount of [100, 40]) await refundOrder(placed, { amount: { amount, currency } });
    await work();
    const { refunds } = await reported(placed);
    const [first, second] = refunds.map(({ id }) => id);
    const parts = await Promise.all([1, 2].map(() => reported(placed, { state: 'refunded', refundId: second! })));
    expect(parts[0]).toMatchObject({ state: 'PAID', money: 'CAPTURED', refunds: [{ id: first }] });
    expect((await refundsOf(placed)).map(({ state }) => state)).toEqual(['WAITING', 'DONE']);
    expect(await report(placed, { state: 'refunded', refundId: 'shop-x' })).toMatchObject({ code: 'INVALID_REQUEST' });
    expect(await reported(placed, { state: 'refunded' })).toMatchObject({ state: 'RELEASED', refunds: [] });
  });

  const inEuros = (amount: number) => ({ amount, currency });
  const documentOf = async ({ rid }: Placed) =>
    (await at.service.client.request('describe-orders', { rids: [rid], actor: null })).orders[0]!;
  const settle = (refundId: string) =>
    at.service.client.request(
      'settleRefund',
      callOf({
        actor: { accountId: 'o-1', roles: ['operator'] },
        path: { id: refundId },
        body: { by: 'staff', reason: 'in cash' },
      }),
    );

  it.each([0, price - 100, price + 100])('returns what the buyer really paid: %i', async (taken) => {
    const placed = await at.order(sale);
    returned.push(placed);
    expect(await report(placed, { paid: inEuros(2 ** 53) })).toMatchObject({ code: 'INVALID_REQUEST' });
    await reported(placed, { paid: inEuros(taken) });
    expect(await refundOrder(placed, { amount: inEuros(taken + 1) })).toMatchObject({ code: 'INVALID_TRANSITION' });
    expect(await refundOrder(placed, { units: 'sell' })).toMatchObject({
      value: { refund: { amount: inEuros(taken) } },
    });
    await work();
    const { refunds } = await reported(placed);
    expect(refunds).toMatchObject([{ amount: inEuros(taken) }]);
    expect(await reported(placed, { state: 'refunded', refundId: refunds[0]!.id })).toMatchObject({
      state: 'RELEASED',
    });
    expect(await documentOf(placed)).toMatchObject({
      refund: { amount: inEuros(taken) },
      money: { taken: inEuros(taken), returned: inEuros(taken), waiting: inEuros(0), left: inEuros(0) },
    });
  });

  it('counts once if staff settle it and the shop reports it later', async () => {
    const placed = await at.order(sale);
    returned.push(placed);
    await reported(placed);
    await refundOrder(placed, { amount: inEuros(100) });
    await work();
    const refundId = (await reported(placed)).refunds[0]!.id;
    expect(await settle(refundId)).toMatchObject({ value: { state: 'DONE' } });
    const returnedByShop = () =>
      at.database.query('SELECT returned::int FROM outside_money WHERE order_id = $1', [placed.rid]);
    expect(await returnedByShop()).toEqual([{ returned: 100 }]);
    await reported(placed, { state: 'refunded', refundId });
    expect(await refundsOf(placed)).toEqual([{ state: 'DONE', amount: 100, isPart: true }]);
    expect(await returnedByShop()).toEqual([{ returned: 100 }]);
  });

  it('of a second payment is no refund of the order, also if staff settle it', async () => {
    const placed = await at.order(sale);
    returned.push(placed);
    await reported(placed);
    const { refunds } = await reported(placed, { reference: 'till-8' });
    await work();
    await settle(refunds[0]!.id);
    expect(await documentOf(placed)).toMatchObject({
      payments: [
        { pays: true, state: 'CAPTURED' },
        { pays: false, state: 'REFUNDED' },
      ],
      money: { taken: inEuros(price), returned: inEuros(0), left: inEuros(price), refunded: inEuros(0) },
    });
  });

  it('is reported for the new order, if late money has moved there', async () => {
    const old = await orderAt('CLOSED payment-timeout');
    const renewed = await at.order(sale);
    const paymentId = shopPaymentId(old.rid, 'till-7');
    const money = { paymentId, saleId: old.saleId, orderId: old.rid, amount: price, currency, paid: null };
    await at.database.transaction(async (tx) => {
      await at.service
        .get(OutsideMoneyStore)
        .addAll(tx, [{ ...money, reference: 'till-7', reportedBy: 'm-1' }], 'CLOSED');
      await tx.query(`UPDATE payment SET state = 'CAPTURED' WHERE payment_id = $1`, [paymentId]);
      await at.service.get(PaymentStore).takeOver(tx, paymentId, { ...inEuros(price), rid: renewed.rid });
      await at.service.get(PurchaseService).markPaid(tx, renewed.saleId, [renewed.rid]);
    });
    expect(await reported(old)).toMatchObject({ orderId: renewed.rid, replaces: old.rid, state: 'PAID' });
    // An erasure leaves only the id.
    await at.database.query('UPDATE outside_money SET reference = payment_id WHERE payment_id = $1', [paymentId]);
    expect(await report(renewed, { state: 'refunded' })).toMatchObject({ value: { paymentId, state: 'RELEASED' } });
  });

  it('leaves the statement and our records equal', async () => {
    const request = { path: { provider: 'outside' } };
    const response = await at.service.client.request('compareSettlement', callOf(request), { timeoutMs: 20_000 });
    if (!response.ok) throw new Error(response.detail);
    expect(response.value.payments.there).toBeGreaterThanOrEqual(returned.length);
    const differing = new Set(response.value.differences.map(({ orderId }) => orderId));
    expect(returned.filter(({ rid }) => differing.has(rid))).toEqual([]);
  });
});

import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Actor, ResponseOf, TimelineView } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import { ParkedOrders } from '../../parked/dead-letter/parked-orders.js';
import { PaymentWebhookHandler } from '../../payment/race/payment-webhook-handler.js';
import { OrderHarness, type Placed } from '../../support/order-harness.js';
import { paymentWebhook } from '../../support/payment-webhook.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start();
}, 30_000);
afterAll(() => at.stop());

const support: Actor = { accountId: 's-1', roles: ['support'] };
const timelineOf = (placed: Pick<Placed, 'rid'>, actor = support) =>
  at.service.client.request('tell-order', { actor, rid: placed.rid });
const getTimeline = (accountId: string, saleId: string | null) =>
  at.service.client.request('tell-person', { accountId, saleId });
const refund = (placed: Placed, changes: object = {}) =>
  at.service.client.request('refund-order', {
    actor: support,
    rid: placed.rid,
    key: randomUUID(),
    reason: 'scratched',
    dayMax: 100,
    amount: { amount: 50, currency: 'GBP' },
    ...changes,
  });

function textsOf(response: ResponseOf<'tell-order'>): string[] {
  if (!response.ok) throw new Error(response.detail);
  const { events }: TimelineView = response.value;
  const times = events.flatMap(({ at: time }) => time ?? []);
  expect(times).toEqual(times.toSorted());
  return events.map(({ text }) => text);
}

async function paid(): Promise<Placed> {
  const placed = await at.order();
  const { paymentId } = await at.payment(placed);
  at.provider.settle(paymentId, 'captured');
  await at.service.get(PaymentWebhookHandler).handle('sandbox', paymentWebhook(placed, paymentId, 'captured'));
  return placed;
}

describe('the timeline of a person', () => {
  it('tells an order from the reservation to the refund, each event with its reason', async () => {
    const placed = await paid();
    await refund(placed);
    await eventually(async () => expect(textsOf(await timelineOf(placed))).toContain('sandbox returned 0.50 GBP'));
    await refund(placed, { amount: undefined, units: 'sell' });
    await eventually(async () => expect(await at.state(placed)).toBe('CLOSED cancelled-by-buyer'));
    expect(textsOf(await timelineOf(placed))).toEqual([
      'reserved 1 x Item',
      expect.stringMatching(/^got the order of 2\.50 GBP, to be paid by \d{4}-.*Z$/),
      'began to pay with sandbox',
      'the order was paid with 2.50 GBP',
      'a refund of 0.50 GBP began: scratched',
      'sandbox returned 0.50 GBP',
      'a refund of 2.00 GBP began',
      expect.any(String),
      expect.any(String),
    ]);
    expect(
      textsOf(await timelineOf(placed))
        .slice(-2)
        .toSorted(),
    ).toEqual(['sandbox returned 2.00 GBP', 'the order ended: its money was refunded']);
  });

  it.each([
    ['payment-timeout', 'the order ended: it was not paid in time'],
    ['payment-declined', 'the order ended: the payment was declined'],
    ['sale-withdrawn', 'the order ended: the merchant has withdrawn the sale'],
  ] as const)('says why an order ended: %s', async (reason, text) => {
    expect(textsOf(await timelineOf(await at.orderIn('CLOSED', { reason }))).at(-1)).toBe(text);
  });

  it('tells a stuck order that was given up from one that was refused', async () => {
    const placed = await at.orderIn('STUCK');
    expect(textsOf(await timelineOf(placed)).at(-1)).toMatch(/is stuck/);
    await at.database.transaction((tx) => at.service.get(ParkedOrders).close(tx, [placed.rid]));
    const sale = await at.sale({}, 1);
    await at.order(sale);
    const refused = at.reserved(sale);
    await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [refused.reservation]));
    const { orders } = await at.service.client.request('describe-orders', {
      rids: [placed.rid, refused.rid],
      actor: null,
    });
    expect(orders.map(({ cause }) => cause)).toEqual(['processing-failed', 'order-rejected']);
  });

  it("leaves out another shop's customer with the same ID", async () => {
    const limits = { perAccount: null, perIp: null, unpaidReservations: 3 };
    const own = await at.order(await at.sale({ merchantId: 'shoes', limits }));
    const other = await at.sale({ merchantId: 'books', limits });
    const { reservation } = at.reserved(other, own.accountId);
    await at.database.transaction((tx) => at.purchaseService.place(tx, other.saleId, 0, [reservation]));
    const person = { accountId: own.accountId, within: { merchantIds: ['shoes'], saleIds: [own.saleId] } };
    const tell = (saleId: string | null) => at.service.client.request('tell-person', { ...person, saleId });
    const timeline = JSON.stringify(await tell(null));
    expect([timeline.includes(own.rid), timeline.includes(other.saleId)]).toEqual([true, false]);
    expect(await tell(other.saleId)).toMatchObject({ code: 'NOT_FOUND' });
  });

  it('says when the items were sold out if the person has no order in the sale', async () => {
    const sale = await at.sale({}, 1);
    expect(textsOf(await getTimeline('late', sale.saleId))).toEqual([
      'has no order in this sale. Refused attempts leave no record',
      'Item was never sold out',
    ]);
    const { accountId, rid } = await at.order(sale);
    const timeline = await getTimeline('late', sale.saleId);
    expect(timeline).toMatchObject({ value: { events: [{ at: null }, { at: expect.stringMatching(/Z$/) }] } });
    expect(textsOf(timeline)[1]).toBe('Item was sold out for the first time');
    expect(await getTimeline(accountId, null)).toMatchObject({
      value: { accountId, events: [{ orderId: rid }, {}] },
    });
    expect(await getTimeline('late', 'no-such-sale')).toMatchObject({ code: 'NOT_FOUND' });
  });

  it('is not told to another merchant, and an unknown order has none', async () => {
    const placed = await at.order();
    const merchant = (accountId: string): Actor => ({ accountId, roles: ['merchant'] });
    expect(await timelineOf(placed, merchant('m-1'))).toMatchObject({ ok: true });
    expect(await timelineOf(placed, merchant('m-2'))).toMatchObject({ code: 'NOT_FOUND' });
    expect(await timelineOf({ rid: 'x' })).toMatchObject({ code: 'NOT_FOUND' });
  });
});

describe('a person of the support', () => {
  const cancel = (placed: Placed, actor: Actor, dayMax = 2) =>
    at.service.client.request('cancel-buyers-order', { actor, rid: placed.rid, reason: 'called', dayMax });

  it('refunds and cancels only a limited number of orders a day, also with many requests at once', async () => {
    const actor: Actor = { accountId: randomUUID(), roles: ['support'] };
    const refunded = await paid();
    const cancelled = await at.order();
    const key = randomUUID();
    const first = await refund(refunded, { actor, key, dayMax: 2 });
    expect(first).toMatchObject({ ok: true });
    // Refused requests do not count.
    expect(await refund(refunded, { actor, dayMax: 2, amount: { amount: 999, currency: 'GBP' } })).toMatchObject({
      code: 'INVALID_TRANSITION',
    });
    expect(await cancel(cancelled, actor)).toMatchObject({ ok: true });
    const others = await Promise.all(Array.from({ length: 3 }, () => at.order()));
    for (const response of await Promise.all(others.map((placed) => cancel(placed, actor))))
      expect(response).toMatchObject({ code: 'RATE_LIMITED', extra: { scope: 'account' } });
    expect(await at.state(others[0]!)).toBe('PENDING');
    // Repeated requests get their responses. Operators have no limit, and the next day begins with a new one.
    expect(await refund(refunded, { actor, key, dayMax: 2 })).toMatchObject({ value: { replayed: true } });
    expect(await cancel(cancelled, actor)).toMatchObject({ ok: true });
    expect(await cancel(others[0]!, { accountId: 'o', roles: ['operator'] }, 0)).toMatchObject({ ok: true });
    await at.database.query('UPDATE support_day SET day = day - 1 WHERE account_id = $1', [actor.accountId]);
    expect(await cancel(others[1]!, actor)).toMatchObject({ ok: true });
  });
});

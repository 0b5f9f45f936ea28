import type { Actor, RequestOf } from '@floodgate/contracts';
import { Jobs } from '@floodgate/platform';
import { callOf, neverStopping } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { Deadlines } from '../../purchase/deadline/deadlines.js';
import { accepted } from '../../support/accepted.js';
import { currency, OrderHarness, price, type Placed } from '../../support/order-harness.js';
import { paymentWebhook } from '../../support/payment-webhook.js';
import { ClosingStore } from '../closing/sweeper/closing.store.js';
import { Sweeper } from '../closing/sweeper/sweeper.js';
import { OutsideMoneyStore } from '../money-records/outside-money.store.js';
import { OutsideProvider } from '../provider/outside-provider.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start(undefined, undefined, (database) => [
    new OutsideProvider(new OutsideMoneyStore(database)),
  ]);
  await at.service.get(Jobs).stop('sweeper', 'payment-poller', 'refund');
});
afterEach(async () => {
  jest.restoreAllMocks();
  await at.database.query('DELETE FROM outage');
});
afterAll(() => at.stop());

const minuteMs = 60_000;
const merchant: Actor = { accountId: 'm-1', roles: ['merchant'] };
const conflict = (reason: string) => ({ code: 'INVALID_TRANSITION', reason });
const sweep = () => at.service.get(Sweeper).sweep(neverStopping);
const deadlineOf = async (placed: Placed): Promise<number> => (await at.row(placed)).payBy!.getTime();

const start = ({ rid, accountId }: Placed, body: { holdSeconds?: number } = {}, actor = merchant) =>
  at.service.client.request('startShopCheckout', callOf({ actor, path: { id: rid }, body: { accountId, ...body } }));
const report = ({ rid }: Placed, body: Partial<RequestOf<'reportMoney'>['body']> = {}) =>
  at.service.client.request(
    'reportMoney',
    callOf({ actor: merchant, path: { id: rid }, body: { state: 'captured', reference: 'web-1', ...body } }),
  );
const cancelAs = (actor: Actor, { rid }: Placed) =>
  at.service.client.request('cancel-buyers-order', { actor, rid, reason: 'Card declined', dayMax: 100 });

/** Lets time pass for one order, which starts with ten minutes to pay. */
async function pass(minutes: number, placed: Placed): Promise<Placed> {
  await at.database.query(
    `UPDATE orders SET pay_by = pay_by - $2::interval, checkout_until = checkout_until - $2::interval,
       created_at = created_at - $2::interval WHERE rid = $1`,
    [placed.rid, `${minutes} minutes`],
  );
  return placed;
}

describe("a shop's checkout", () => {
  it('gets the items and total, and can be paid after the original deadline', async () => {
    const placed = await pass(8, await at.order());
    expect(accepted(await start(placed))).toMatchObject({
      items: [{ skuId: `sku-${placed.saleId}`, quantity: 1, price: { amount: price, currency } }],
      amount: { amount: price, currency },
      payBy: new Date(await deadlineOf(placed)).toISOString(),
    });
    await pass(3, placed);
    await sweep();
    expect(accepted(await report(placed))).toMatchObject({ state: 'PAID', refunds: [] });
  });

  it("doesn't find the order of another buyer or merchant", async () => {
    const placed = await pass(8, await at.order());
    const before = await at.row(placed);
    const unknown = await start({ ...placed, rid: 'nonsense' });
    expect(unknown).toMatchObject({ code: 'NOT_FOUND' });
    expect(await start({ ...placed, accountId: 'someone-else' })).toEqual(unknown);
    expect(await start(placed, {}, { accountId: 'm-2', roles: ['merchant'] })).toEqual(unknown);
    const seesAllSales: Actor = { accountId: 'm-2', roles: ['merchant', 'auditor'] };
    expect(await start(placed, {}, seesAllSales)).toEqual(unknown);
    expect(await at.row(placed)).toEqual(before);
  });

  it.each(['STUCK', 'CLOSING', 'CLOSED', 'PAID', 'FULFILLED', 'REFUNDING'] as const)(
    'is refused for an order in state %s',
    async (state) => {
      expect(await start(await at.orderIn(state))).toMatchObject(conflict('order-not-payable'));
    },
  );

  it('is refused in a cancelled sale, and for payment at pickup', async () => {
    const pickup = await at.order(await at.sale({ collectByMs: Date.now() + 60 * minuteMs }));
    expect(await start(pickup)).toMatchObject(conflict('paid-at-pickup'));
    const placed = await at.order();
    await at.database.query(`UPDATE sale SET state = 'WITHDRAWN' WHERE sale_id = $1`, [placed.saleId]);
    expect(await start(placed)).toMatchObject({ code: 'INVALID_TRANSITION' });
  });

  it('is refused after the deadline, unless an outage has moved it', async () => {
    const placed = await pass(11, await at.order());
    expect(await start(placed)).toMatchObject(conflict('payment-window-over'));
    await at.database.query(`INSERT INTO outage VALUES ('platform', clock_ms() - interval '5 minutes', clock_ms())`);
    expect(await start(placed)).toMatchObject({ ok: true });
  });

  it('can verify an order without holding it', async () => {
    const placed = await pass(8, await at.order());
    const before = await deadlineOf(placed);
    expect(Date.parse(accepted(await start(placed, { holdSeconds: 0 })).payBy!)).toBe(before);
    expect(await at.cancel(placed)).toMatchObject({ ok: true });
  });
});

describe('a checkout hold', () => {
  it('adds 15 minutes at most, however often it is renewed', async () => {
    const placed = await at.order();
    const first = await deadlineOf(placed);
    accepted(await start(placed));
    expect(await deadlineOf(placed)).toBe(first);
    for (let round = 0; round < 3; round++) {
      await pass(7, placed);
      await Promise.all([1, 2].map(async () => accepted(await start(placed, { holdSeconds: 900 }))));
    }
    expect(await deadlineOf(placed)).toBe(first + (15 - 21) * minuteMs);
    expect(await start(await pass(3.1, placed))).toMatchObject(conflict('payment-window-over'));
    await pass(1, placed);
    await sweep();
    expect(await at.state(placed)).toBe('CLOSED payment-timeout');
  });

  it("doesn't use up the cap on rate-limit waits", async () => {
    const placed = await at.order();
    const wait = (minutes: number) =>
      at.service.get(Deadlines).addWaits([{ rid: placed.rid, waitMs: minutes * minuteMs }]);
    await wait(0);
    accepted(await start(placed, { holdSeconds: 900 }));
    const held = await deadlineOf(placed);
    await wait(120);
    expect(await deadlineOf(placed)).toBe(held + 60 * minuteMs);
  });

  it('survives a sweeper that has already read the old deadline', async () => {
    const placed = await pass(8, await at.order());
    const closing = at.service.get(ClosingStore);
    const oldDeadline = new Date(await deadlineOf(placed));
    const due = (await closing.due(oldDeadline, 500)).filter(({ rid }) => rid === placed.rid);
    expect(due).toHaveLength(1);
    accepted(await start(placed));
    jest.spyOn(closing, 'due').mockResolvedValueOnce(due);
    await sweep();
    expect(await at.state(placed)).toBe('PENDING');
  });

  it('lets only the merchant cancel', async () => {
    const placed = await at.order();
    accepted(await start(placed));
    accepted(await start(placed, { holdSeconds: 0 }));
    expect(await at.cancel(placed)).toMatchObject(conflict('payment-being-confirmed'));
    expect(await cancelAs({ accountId: 's-1', roles: ['support'] }, placed)).toMatchObject(
      conflict('payment-being-confirmed'),
    );
    accepted(await cancelAs(merchant, placed));
    expect(await at.units(placed)).toEqual({ held: 0, sold: 0, free: 10 });
  });

  it('lets the buyer cancel again once it is over', async () => {
    const placed = await at.order();
    accepted(await start(placed));
    expect(await at.cancel(await pass(6, placed))).toMatchObject({ ok: true });
  });

  it("keeps the buyer from paying twice, and a provider's decline from ending the order", async () => {
    const placed = await at.order();
    const { paymentId } = await at.payment(placed);
    accepted(await start(placed));
    expect(await at.startPayment(placed)).toMatchObject(conflict('payment-being-confirmed'));
    await at.service.get(PaymentWebhookHandler).handle('sandbox', paymentWebhook(placed, paymentId, 'declined'));
    expect(await at.state(placed)).toBe('PENDING');
  });
});

describe("a shop's refund", () => {
  const lost = { state: 'refunded', units: 'missing' } as const;
  const restocked = { state: 'refunded', units: 'sell' } as const;

  it.each([
    ['restocks a unit if it says so', false, restocked, 10],
    ['writes off a unit that may have left', false, { state: 'refunded' }, 9],
    ['writes off a shipped unit, whatever it says', true, restocked, 9],
    ['writes off a lost parcel once', true, lost, 9],
    ['writes off a lost parcel whose shipment was never reported', false, lost, 9],
  ] as const)('%s', async (_, isShipped, refund, free) => {
    const placed = await at.order();
    accepted(await report(placed));
    if (isShipped) await at.service.client.request('note-shipments', { rids: [placed.rid], isShipped });
    accepted(await report(placed, refund));
    expect(accepted(await report(placed, refund)).state).toBe('RELEASED');
    expect(await at.units(placed)).toEqual({ held: 0, sold: 0, free });
  });

  it('writes off nothing for a second payment or an invalid report', async () => {
    const placed = await at.order();
    expect(await report(placed, { units: 'missing' })).toMatchObject({ code: 'INVALID_REQUEST' });
    accepted(await report(placed));
    const { refunds } = accepted(await report(placed, { reference: 'web-2' }));
    expect(refunds).toHaveLength(1);
    expect(accepted(await report(placed, { ...lost, reference: 'web-2' }))).toMatchObject({
      state: 'PAID',
      refunds: [],
    });
    accepted(await report(placed, restocked));
    expect((await at.units(placed)).free).toBe(10);
  });
});

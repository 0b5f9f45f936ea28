import type { EndCause, ReleaseReason, Reservation, SaleDocument } from '@floodgate/contracts';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { SyncRowStore } from '../../records/reconcile/sync-row.store.js';
import { PurchaseFixture } from '../../support/purchase.fixture.js';
import { WishController } from '../wish/wish.controller.js';
import { UnpaidController } from './unpaid.controller.js';
import { UnpaidStore } from './unpaid.store.js';

let at: PurchaseFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

const limitedSale = (unpaidReservations: number, more: Partial<SaleDocument> = {}, quota = 10) =>
  at.sale({ items: [{ quota }], more: { limits: { perAccount: null, perIp: null, unpaidReservations }, ...more } });
async function order(saleId: string, accountId: string): Promise<string> {
  return (await at.place(saleId, [at.reservation(saleId, { accountId })]))[0]!.rid;
}
const count = (saleId: string, accountId: string) => at.get(UnpaidController).count({ saleId, accountId });
const actor = { accountId: 'sam', roles: ['support'] };
const forgive = (saleId: string, accountId: string) =>
  at.get(UnpaidController).forgive({ actor, saleId, accountId, reason: 'asked' });

/** Whether the order counts for Redis: by the last message about it, and by the rows of a rebuild and of a repair. */
async function toldRedis(saleId: string, rid: string): Promise<boolean[]> {
  const store = new SyncRowStore(at.database);
  const sent = (await at.messages('sync-stock', saleId)).flatMap(({ rows }) => rows);
  const ways = [
    sent,
    (await store.page(saleId, 0, null, 100)).rows,
    await store.ofReservations(at.database, saleId, [rid]),
  ];
  return ways.map((rows) => 'abandoned' in rows.findLast((row) => row.rid === rid)!);
}

type Story = (saleId: string, reservation: Reservation) => Promise<unknown>;
const closed =
  (reason: ReleaseReason, cause?: EndCause): Story =>
  async (saleId, reservation) => {
    await at.place(saleId, [reservation]);
    await at.tx((tx) => at.arbiter.closeOrders(tx, saleId, [reservation.rid], reason, cause));
  };
const cancelledEarly: Story = (saleId, one) =>
  at.tx((tx) => at.arbiter.tombstone(tx, saleId, 0, [one], 'cancelled-by-buyer'));
const cancelledWhileStuck: Story = async (saleId, one) => {
  await at.tx((tx) => at.arbiter.park(tx, saleId, 0, [one]));
  await at.close(saleId, [one.rid], 'cancelled-by-buyer');
};
const repeated: Story = async (saleId, one) => {
  await closed('payment-timeout')(saleId, one);
  await at.tx((tx) => at.arbiter.place(tx, saleId, 0, [one], 1));
};
const paidAndNotCollected: Story = async (saleId, one) => {
  await at.place(saleId, [one]);
  await at.pay(saleId, one.rid);
  await at.tx((tx) => at.arbiter.ending.begin(tx, saleId, [one.rid], 'not-collected'));
  await at.close(saleId, [one.rid]);
};

describe('unpaid reservations', () => {
  it.each<[string, boolean, Story]>([
    ['expires', true, closed('payment-timeout')],
    ['is declined', true, closed('payment-declined')],
    ['is cancelled by its buyer', true, closed('cancelled-by-buyer')],
    ['is cancelled before it is decided', true, cancelledEarly],
    ['is not collected', true, closed('payment-timeout', 'not-collected')],
    ['expires, and whose message comes again', true, repeated],
    ['is cancelled by staff', false, closed('cancelled-by-buyer', 'cancelled-by-staff')],
    ['is cancelled by a partner', false, closed('cancelled-by-buyer', 'cancelled-by-partner')],
    ['is rejected', false, closed('order-rejected')],
    ['lacks its units', false, closed('out-of-inventory')],
    ['is cancelled while it is stuck', false, cancelledWhileStuck],
    ['was paid', false, paidAndNotCollected],
  ])('count only what the buyer has caused: an order that %s', async (_, counts, story) => {
    const saleId = await limitedSale(3);
    const reservation = at.reservation(saleId);
    await story(saleId, reservation);
    expect(await toldRedis(saleId, reservation.rid)).toEqual([counts, counts, counts]);
    expect(await count(saleId, reservation.accountId)).toMatchObject({ value: { open: 0, abandoned: Number(counts) } });
  });

  it('add nothing to the messages of a sale without the limit', async () => {
    const [saleId, limited] = [await at.sale(), await limitedSale(3)];
    const rid = await order(saleId, 'ann');
    await at.close(saleId, [rid]);
    expect(await toldRedis(saleId, rid)).toEqual([false, false, false]);
    expect(await count(saleId, 'ann')).toMatchObject({ code: 'NOT_FOUND' });
    const loads = await at.sales.laneLoads(
      at.database,
      [saleId, limited].map((id) => ({ saleId: id, lane: 0 })),
    );
    expect(loads.map(({ unpaidMax }) => unpaidMax)).toEqual([undefined, 3]);
  });

  it('of all spellings are forgiven once, in one sale, without the open ones', async () => {
    const [saleId, other] = [await limitedSale(3), await limitedSale(1)];
    const rids = [await order(saleId, 'Eve@shop.example'), await order(saleId, 'eve@Shop.example')];
    await at.close(saleId, rids);
    await order(saleId, 'eve@shop.example');
    await at.close(other, [await order(other, 'eve@shop.example')]);
    expect(await count(saleId, 'EVE@shop.example')).toMatchObject({ value: { open: 1, abandoned: 2, left: 0 } });
    await Promise.all([forgive(saleId, 'eve@shop.example'), forgive(saleId, 'eve@shop.example')]);
    expect(await at.get(UnpaidStore).inRunningSales('eve@shop.example')).toMatchObject([
      { saleId, open: 1, abandoned: 0, left: 2 },
      { saleId: other, open: 0, abandoned: 1, left: 0 },
    ]);
    expect(await toldRedis(saleId, rids[0]!)).toEqual([false, false, false]);
    const acts = await at.database.query<{ body: string }>(`SELECT body FROM outbox WHERE name = 'admin.acted'`);
    expect(acts.map(({ body }) => String(JSON.parse(body).subject)).sort()).toEqual(rids);
  });

  it('are not forgiven when the sale is over', async () => {
    expect(await forgive(await limitedSale(1, { closesAtMs: 1 }), 'ann')).toMatchObject({ code: 'INVALID_TRANSITION' });
  });

  it('keep an account off the waitlist, and its earlier wish gets no unit', async () => {
    const saleId = await limitedSale(2, { returns: 'list' }, 1);
    const wish = (accountId: string) =>
      at.get(WishController).make({ saleId, accountId, ipHash: '', items: [{ itemId: `${saleId}-1`, quantity: 1 }] });
    await at.close(saleId, [await order(saleId, 'hoarder')]);
    const second = await order(saleId, 'hoarder');
    expect(await wish('hoarder')).toMatchObject({ code: 'LIMIT_REACHED', extra: { unpaidReservations: true } });
    await forgive(saleId, 'hoarder');
    for (const account of ['hoarder', 'bob']) expect(await wish(account)).toMatchObject({ ok: true });
    await cancelledEarly(saleId, at.reservation(saleId, { accountId: 'hoarder' }));
    await at.close(saleId, [second]);
    expect(await toldRedis(saleId, second)).toEqual([true, true, true]);
    const holders = `SELECT account_id FROM orders WHERE sale_id = $1 AND state = 'PENDING'`;
    expect(await at.database.query(holders, [saleId])).toEqual([{ account_id: 'bob' }]);
  });
});

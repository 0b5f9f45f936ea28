import { accept, refuse, type Actor, type RequestOf, type Schema } from '@floodgate/contracts';
import { RequestClient } from '@floodgate/platform';
import { callOf, neverStopping } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { OrderEnding } from '../../../purchase/ending/order-ending.js';
import { ExclusionStore } from '../../../exclusion/exclusion.store.js';
import { Exclusions } from '../../../exclusion/exclusions.js';
import { addMoves } from '../../../purchase/order/order-lines.store.js';
import { QueueJob } from '../../../queue/queue.job.js';
import { accepted } from '../../../support/accepted.js';
import { PurchaseFixture } from '../../../support/purchase-fixture.js';
import { itemsOf, QueueFixture } from '../../../support/queue-fixture.js';
import { SettleHouseholdController } from './settle-household.controller.js';
import { SettleHouseholdsJob } from './settle-households.job.js';
import { SettlementPlanner } from './settlement-planner.js';

const merchant: Actor = { accountId: 'merchant', roles: ['merchant'] };
const approver: Actor = { accountId: 'approver', roles: ['approver'] };
const domain = 'resale.example';
const hourMs = 3_600_000;
const refunded = 'one-per-household';

let at: PurchaseFixture;
let queues: QueueFixture;
let controller: SettleHouseholdController;
let job: SettleHouseholdsJob;
/** What fulfilment says about the current test's group. */
let review: Schema<'HouseholdReview'>;

beforeAll(async () => {
  at = await PurchaseFixture.start();
  queues = new QueueFixture(at);
  const client = at.get(RequestClient);
  const planner = new SettlementPlanner(at.database, at.orders);
  controller = new SettleHouseholdController(at.database, planner, at.get(Exclusions), at.get(ExclusionStore), client);
  job = new SettleHouseholdsJob(
    at.database,
    at.sales,
    at.orders,
    at.get(OrderEnding),
    { credit: async () => {} },
    client,
  );
  Object.assign(queues.answers, {
    'check-self-publishing': () => accept(false),
    getHouseholdReview: () => (review.orders.length > 1 ? accept(review) : refuse('NOT_FOUND', 'review-not-found')),
    listHouseholdReviews: ({ query }: RequestOf<'listHouseholdReviews'>) =>
      accept(query.cursor ? { items: [review], nextCursor: null } : { items: [], nextCursor: 'second-page' }),
    releaseHouseholdReview: ({ body }: RequestOf<'releaseHouseholdReview'>) => {
      for (const order of review.orders) if (body.orderIds!.includes(order.id)) order.status = 'released';
      return accept(review);
    },
  });
});
afterAll(() => at.drop());

/** One home has paid for all three units. Another of the reseller's accounts waits ahead of the fans. */
async function soldOut({
  hosts = [domain, domain, `mail.${domain}`],
  fans = ['ann', 'bob', 'cy'],
} = {}): Promise<string> {
  const saleId = await at.sale({
    items: [{ quota: 3 }],
    more: { onePerHousehold: true, opensAtMs: Date.now() + hourMs },
  });
  const winners = hosts.map((host, index) => `r${index}@${host}`);
  for (const accountId of winners) await queues.put(saleId, accountId);
  await queues.open(saleId);
  for (const accountId of [`next@${domain}`, ...fans]) await queues.put(saleId, accountId);
  await queues.settle(saleId);
  const rids = await Promise.all(winners.map(async (winner) => (await queues.entry(saleId, winner))!.reservationId!));
  for (const rid of rids) await at.pay(saleId, rid);
  review = { id: rids[0]!, saleId, version: 'v1', orders: rids.map((id) => ({ id, status: 'held' })) };
  return saleId;
}

const ridOf = (index: number): string => review.orders[index]!.id;
const settle = (changes: Partial<Schema<'HouseholdSettlement'>> = {}, actor = merchant) =>
  controller.settle(
    callOf({
      actor,
      path: { id: review.id },
      body: { version: 'v1', keepOrderId: review.id, reason: 'One home', ...changes },
    }),
  );
const preview = (query: { domain?: string } = {}) =>
  controller.preview(callOf({ actor: merchant, path: { id: review.id }, query: { keepOrderId: review.id, ...query } }));
const decide = async (verdict: 'approve' | 'reject', { saleId, id }: Schema<'Exclusion'>) =>
  accepted(await at.get(Exclusions)[verdict](approver, saleId, id, 'exclude'));
const exclusions = () => at.get(ExclusionStore).list({ merchantId: null, saleId: review.saleId, limit: 10 });

/** Runs the job as two instances would, once the gateways have had their time. Returns why each order has ended. */
async function causes(): Promise<(string | null)[]> {
  await at.database.query(`UPDATE exclusion SET applied_at = applied_at - interval '1 minute'`);
  await Promise.all([job.run(neverStopping), job.run(neverStopping)]);
  return Promise.all(review.orders.map(async ({ id }) => (await at.orders.find(id))!.cause));
}

it('keeps the chosen order, and gives the other units to fans even after the close', async () => {
  const saleId = await soldOut();
  const closesAtMs = Date.now() - hourMs;
  await queues.change(saleId, { closesAtMs });
  await at.get(QueueJob).run(neverStopping);
  expect(accepted(await preview({ domain }))).toEqual({
    refunds: 2,
    spared: [],
    units: 2,
    unitsWanted: 2,
    reallocatesUntil: new Date(closesAtMs + 72 * hourMs).toISOString(),
    sharedDomain: domain,
    entries: 1,
    remainingOrders: 1,
    unpaidOrders: 0,
    needsApproval: true,
  });
  await decide('approve', accepted(await settle({ domain, keepOrderId: ridOf(1) })));
  expect(await causes()).toEqual([refunded, null, refunded]);
  expect(review.orders[1]!.status).toBe('released');
  await at.close(saleId, [ridOf(0), ridOf(2)]);
  await queues.settle(saleId);
  expect((await queues.winners(saleId)).slice(3)).toEqual(['ann', 'bob']);
});

it('refunds nothing without approval, and can be proposed again after a rejection', async () => {
  await soldOut();
  const proposed = accepted(await settle());
  expect(proposed).toMatchObject({ state: 'pending', refunds: 2, accountIds: [`r1@${domain}`, `r2@mail.${domain}`] });
  expect(await causes()).toEqual([null, null, null]);
  await decide('reject', proposed);
  expect(await causes()).toEqual([null, null, null]);
  await decide('approve', accepted(await settle()));
  expect(await causes()).toEqual([null, refunded, refunded]);
});

const meanwhile: Record<string, (saleId: string, rid: string) => unknown> = {
  shipped: (saleId, rid) =>
    at.tx((tx) =>
      addMoves(tx, saleId, [{ rid, kind: 'out', cause: 'parcel', causeId: '1', items: itemsOf(saleId, [1]) }]),
    ),
  released: () => (review.orders[1]!.status = 'released'),
  disputed: (saleId, rid) =>
    at.database.query(
      `WITH paid AS (INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, pays)
         VALUES ($2, $1, $2, 'stripe', 250, 'GBP', 'CAPTURED', true) RETURNING payment_id)
       INSERT INTO dispute SELECT payment_id, 'open', now() FROM paid`,
      [saleId, rid],
    ),
};

it.each(Object.entries(meanwhile))('spares an order that was %s before the approval', async (_, happen) => {
  const saleId = await soldOut();
  const proposed = accepted(await settle());
  await happen(saleId, ridOf(1));
  await decide('approve', proposed);
  expect(await causes()).toEqual([null, null, refunded]);
});

it.each(Object.entries(meanwhile))('the preview names an order that was %s', async (cause, happen) => {
  await happen(await soldOut(), ridOf(1));
  expect(accepted(await preview())).toMatchObject({ refunds: 1, spared: [{ orderId: ridOf(1), cause }] });
});

it('names the order whose redeemed voucher keeps it from being refunded', async () => {
  const saleId = await soldOut();
  review.orders[1]!.status = 'released';
  await at.database.query(`UPDATE sale_item SET kind = 'voucher' WHERE sale_id = $1`, [saleId]);
  const move = { rid: ridOf(2), kind: 'out', cause: 'code', causeId: '1', items: itemsOf(saleId, [1]) } as const;
  await at.tx((tx) => addMoves(tx, saleId, [move]));
  const params = { orderId: ridOf(2), cause: 'redeemed' };
  expect(await preview()).toMatchObject({ reason: 'nothing-to-settle', params });
});

it('acts only once, even if a spared order is held again', async () => {
  await soldOut();
  await decide('approve', accepted(await settle()));
  review.orders[1]!.status = 'released';
  await causes();
  review.orders[1]!.status = 'held';
  expect(await causes()).toEqual([null, null, refunded]);
});

it('answers a repeated request with the same exclusion, and refuses a rival one', async () => {
  await soldOut();
  const [first, second] = await Promise.all([settle(), settle()]);
  expect(second).toEqual(first);
  for (const rival of [await settle({ keepOrderId: ridOf(1) }), await settle({ domain }), await preview()])
    expect(rival).toMatchObject({ reason: 'settlement-under-way' });
  await decide('approve', accepted(first));
  await causes();
  review.orders.length = 1;
  expect(accepted(await settle())).toMatchObject({ id: accepted(first).id, state: 'active' });
  expect(await exclusions()).toHaveLength(1);
});

it('can cancel unpaid orders too', async () => {
  await soldOut();
  expect(accepted(await settle({ cancelUnpaid: true })).cancellation).toMatchObject({ expected: 0 });
});

it('hides a settlement from other merchants', async () => {
  await soldOut();
  accepted(await settle());
  expect(await settle({}, { ...merchant, accountId: 'stranger' })).toMatchObject({ code: 'NOT_FOUND' });
});

it('refuses a bad decision, and changes nothing', async () => {
  const saleId = await soldOut({ hosts: [domain, domain, `not${domain}`] });
  expect(await settle({ version: 'v0' })).toMatchObject({ reason: 'review-changed' });
  for (const [changes, reason] of [
    [{ keepOrderId: `${saleId}.other` }, 'order-not-in-review'],
    [{ domain }, 'domain-misses-buyers'],
    [{ domain: 'gmail.com' }, 'domain-shared'],
  ] as const)
    expect(JSON.stringify(await settle(changes))).toContain(reason);
  await at.tx((tx) => at.get(OrderEnding).begin(tx, saleId, [ridOf(1), ridOf(2)], 'refunded-by-staff'));
  expect(await settle({ keepOrderId: ridOf(1) })).toMatchObject({ reason: 'review-changed' });
  expect(await settle()).toMatchObject({ reason: 'nothing-to-settle' });
  expect(await exclusions()).toEqual([]);
  expect(review.orders.map(({ status }) => status)).toEqual(['held', 'held', 'held']);
});

it('says beforehand if too few fans are waiting, or the waitlist has ended', async () => {
  const saleId = await soldOut({ fans: ['ann'] });
  expect(accepted(await preview({ domain }))).toMatchObject({ units: 2, unitsWanted: 1 });
  await queues.change(saleId, { closesAtMs: Date.now() - 73 * hourMs });
  expect(accepted(await preview({ domain }))).toMatchObject({ units: 2, unitsWanted: 0, reallocatesUntil: null });
});

it('never suggests excluding a large email provider', async () => {
  await soldOut({ hosts: ['gmail.com', 'gmail.com', 'gmail.com'] });
  expect(accepted(await preview()).sharedDomain).toBeNull();
});

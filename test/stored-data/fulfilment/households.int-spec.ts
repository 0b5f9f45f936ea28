import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { itemId, type OrderDocumentView, type Recipient, type RequestOf, type Schema } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { callOf, eventually, startService, type RunningService } from '@floodgate/platform/testing';
import * as fc from 'fast-check';
import { AppModule } from '../../../apps/fulfilment/src/app.module.js';
import { OrderDocuments } from '../../../apps/fulfilment/src/document/order-documents.js';
import { columnNames, rowsOf } from '../../../apps/fulfilment/src/export/order-rows.js';
import { Households } from '../../../apps/fulfilment/src/recipient/household/households.js';
import { RecipientStore } from '../../../apps/fulfilment/src/recipient/recipient.store.js';
import { recipientKeys } from '../../../apps/fulfilment/src/support/start-fulfilment.js';
import { accepted } from '../../../apps/order/src/support/accepted.js';
import { OrderHarness } from '../../../apps/order/src/support/order-harness.js';

jest.setTimeout(60_000);

let orders: OrderHarness;
let fulfilment: RunningService;
let database: Database;
beforeAll(async () => {
  orders = await OrderHarness.start();
  fulfilment = await startService(
    ({ DATABASE_URL }) => AppModule.with({ DATABASE_URL, RECIPIENT_KEYS: recipientKeys }),
    undefined,
    orders.service.place,
  );
  database = fulfilment.get(Database);
}, 120_000);
afterAll(async () => {
  await fulfilment?.stop();
  await orders?.stop();
});

const client = () => orders.service.client;
const toShip = { state: 'PAID', delivery: 'open' } as const;
const home = (number: number, more: Partial<Recipient> = {}): Recipient => ({
  name: 'Max Muster',
  lines: [`Musterstraße ${number}`],
  postalCode: '10115',
  city: 'Berlin',
  country: 'DE',
  ...more,
});
const address = (rid: string, recipient: Recipient, isTaxedByCountry = false) =>
  client().request('set-recipient', { rid, recipient, isReplaceable: false, isTaxedByCountry });
/** As lists, exports and events show them. */
const documents = (rids: string[]): Promise<OrderDocumentView[]> => fulfilment.get(OrderDocuments).of(rids);
const held = async (...rids: string[]) => (await documents(rids)).map(({ hold }) => hold === 'household');
const changes = (rid: string) =>
  database.query(
    `SELECT FROM (SELECT subject, type FROM event UNION ALL SELECT subject, type FROM new_event) AS e
     WHERE subject = $1 AND type = 'order.changed'`,
    [rid],
  );

/** A new merchant with one sale. */
async function newShop(onePerHousehold = true) {
  const saleId = randomBytes(5).toString('hex');
  const actor = { accountId: `m-${saleId}`, roles: ['merchant'] };
  const item = { kind: 'goods', price: 250, listPrice: null, quota: 20, perAccount: null, imageUrl: null } as const;
  const items = [{ ...item, itemId: itemId(saleId, 1), skuId: saleId, title: 'Shoe' }];
  const sale = await orders.sale({ saleId, items, merchantId: actor.accountId, recipient: 'address', onePerHousehold });
  const list = async (filters: object = {}) =>
    accepted(await client().request('listSoldOrders', callOf({ actor, query: { limit: 99, ...filters } }))).items.map(
      ({ id }) => id,
    );
  const reserve = async (recipient?: Recipient) => {
    const { rid } = await orders.order(sale);
    if (recipient) accepted(await address(rid, recipient));
    return rid;
  };
  const pay = (rid: string) => orders.database.transaction((tx) => orders.purchaseService.markPaid(tx, saleId, [rid]));
  return {
    actor,
    saleId,
    list,
    reserve,
    pay,
    async buy(recipient?: Recipient) {
      const rid = await reserve(recipient);
      await pay(rid);
      await eventually(async () => expect(await list()).toContain(rid));
      return rid;
    },
    async refund(rid: string) {
      await orders.database.transaction((tx) => orders.orders.startRefunding(tx, saleId, [rid], 'sale-withdrawn'));
      await eventually(async () => expect(await list({ state: 'PAID' })).not.toContain(rid));
    },
    ship: async (rid: string, more: Partial<RequestOf<'move-parcels'>> = {}) =>
      accepted(await client().request('move-parcels', { actor, step: 'shipped', parcels: [{ rid }], ...more }))
        .results[0]!,
    reviews: async (query: object = {}) =>
      accepted(await client().request('listHouseholdReviews', callOf({ actor, query: { limit: 9, ...query } }))),
    release: ({ id, version }: Schema<'HouseholdReview'>, orderIds?: string[]) =>
      client().request('releaseHouseholdReview', callOf({ actor, path: { id }, body: { version, orderIds } })),
  };
}

it('holds orders that share a home or a phone number, in lists, exports, events and shipping', async () => {
  const shop = await newShop();
  await shop.reserve(home(3));
  const first = await shop.buy(home(1));
  const [second, third, fan] = await Promise.all([
    shop.buy(home(1, { lines: ['MUSTERSTR. 1'], phone: '+49 30 23125000' })),
    shop.buy(home(2, { phone: '(030) 23125000' })),
    shop.buy(home(3)),
  ]);
  expect(await held(first, second, third, fan)).toEqual([true, true, true, false]);
  expect(await shop.list(toShip)).toEqual([fan]);
  expect(await shop.reviews()).toMatchObject({ total: 1, items: [{ id: first }] });
  for (const filter of [{ hold: 'household' }, { review: first }])
    expect(new Set(await shop.list(filter))).toEqual(new Set([first, second, third]));
  expect(await changes(first)).toHaveLength(1);
  expect(await client().request('get-recipient', { rid: first })).toMatchObject({ isHeld: true });
  const [row] = rowsOf((await documents([first]))[0]!);
  const cells = ['units to pack', 'hold'].map((name) => row![columnNames.indexOf(name)]);
  expect(cells).toMatchObject([{ digits: '0' }, 'household']);

  const reason = 'parcel-household-review';
  for (const more of [{ isPreview: true }, { step: 'packed' }, { step: 'delivered' }, {}] as const)
    expect(await shop.ship(first, more)).toMatchObject({ result: 'refused', reason });
  expect(await shop.ship(first, { despiteHold: true })).toMatchObject({ result: 'moved', reason });
  await shop.ship(first, { step: 'undo' });
  expect(await shop.ship(first)).toMatchObject({ result: 'refused', reason });
});

it('compares nothing without the term, or across sales', async () => {
  const [plain, one, other] = [await newShop(false), await newShop(), await newShop()];
  const rids = await Promise.all([plain, plain, one, other].map((shop) => shop.buy(home(1))));
  expect(await held(...rids)).toEqual([false, false, false, false]);
});

it.each([false, true])('follows address changes (taxed by country: %s)', async (isTaxed) => {
  const shop = await newShop();
  const [first, second] = await Promise.all([shop.buy(home(1)), shop.buy()]);
  await eventually(async () =>
    expect(await fulfilment.get(RecipientStore).kindRequestedBy(shop.saleId)).toBe('address'),
  );
  expect(await shop.ship(second)).toMatchObject({ result: 'refused', reason: 'parcel-has-no-address' });
  for (const number of [2, 1]) {
    accepted(await address(second, home(number), isTaxed));
    expect(await held(first, second)).toEqual([number === 1, number === 1]);
  }
  expect(await changes(first)).toHaveLength(1);
});

it('keeps orders on hold when their buyers add flat numbers, until staff release them', async () => {
  const shop = await newShop();
  const rids = [await shop.buy(home(1)), await shop.buy(home(1)), await shop.buy(home(1))];
  const seen = (await shop.reviews()).items[0]!;
  // This is how 1.3 stores an order that was held from the start.
  await database.query(`UPDATE recipient SET household_cleared = '{}' WHERE rid = $1`, [rids[2]]);
  for (const flat of [2, 1])
    accepted(await address(rids[flat]!, home(1, { lines: ['Musterstraße 1', `Wohnung ${flat}`] })));
  expect(await held(...rids)).toEqual([true, true, true]);
  expect(await shop.release(seen)).toMatchObject({ reason: 'review-changed' });
  const review = (await shop.reviews()).items[0]!;
  expect(review.orders.map(({ editedOnHold }) => editedOnHold)).toEqual([false, true, true]);
  accepted(await shop.release(review));
  expect(await held(...rids)).toEqual([false, false, false]);
});

it('refuses a hand-over, unless the goods have already left', async () => {
  const shop = await newShop();
  const [rid, other, fan] = [await shop.buy(home(1)), await shop.buy(home(1)), await shop.buy(home(2))];
  expect(await client().request('find-holds', { rids: [rid, other, fan] })).toEqual({
    holds: {},
    inReview: [rid, other],
  });
  const send = (id: string, despiteHold = false) =>
    client().request(
      'handOverOrder',
      callOf({ actor: shop.actor, path: { id }, body: { reference: 'till', despiteHold } }),
    );
  const handOver = async (id: string) => accepted(await send(id));
  expect(await send(rid)).toMatchObject({ code: 'INVALID_TRANSITION', reason: 'order-on-hold' });
  const first = accepted(await send(rid, true));
  expect(first).toMatchObject({ hold: 'household', warning: 'This order is on hold (household).' });
  await eventually(async () => expect(await shop.list({ hold: 'household' })).toEqual([other]));
  expect(await handOver(rid)).toEqual(first);
  expect(await handOver(fan)).not.toHaveProperty('warning');
});

it('remembers an address to which a warehouse may have shipped', async () => {
  const shop = await newShop();
  await address(await shop.buy(home(1)), home(2));
  expect(await held(await shop.buy(home(1)))).toEqual([true]);
});

it('stops counting a refunded order, unless it had shipped', async () => {
  const shop = await newShop();
  const [first, second] = await Promise.all([shop.buy(home(1)), shop.buy(home(1))]);
  await shop.refund(first);
  expect(await shop.ship(second)).toEqual({ result: 'moved' });
  await shop.refund(second);
  await shop.buy(home(1));
  expect((await shop.reviews()).items).toMatchObject([{ orders: [{ status: 'shipped' }, { status: 'held' }] }]);
});

it('releases a group, and needs a new review for a newcomer', async () => {
  const shop = await newShop();
  const [first, second] = await Promise.all([shop.buy(home(1)), shop.buy(home(1))]);
  const review = (await shop.reviews()).items[0]!;
  accepted(await shop.release(review, [second]));
  expect(await held(first, second)).toEqual([true, false]);
  const told = (await changes(first)).length;
  expect(accepted(await shop.release(review))).toEqual(accepted(await shop.release(review)));
  expect(await changes(first)).toHaveLength(told + 1);
  await address(first, home(1, { name: 'Mia Muster' }));
  expect(await shop.reviews()).toMatchObject({ total: 0 });

  const newcomer = await shop.buy(home(1));
  expect(await shop.release(review)).toMatchObject({ code: 'INVALID_TRANSITION' });
  expect(await held(first, second, newcomer)).toEqual([false, false, true]);
});

it('records a release for each order that it frees, and for no other', async () => {
  const shop = await newShop();
  const rids = [await shop.buy(home(1)), await shop.buy(home(1)), await shop.buy(home(1))];
  const review = (await shop.reviews()).items[0]!;
  const chosen = rids.filter((rid) => rid !== review.id);
  accepted(await shop.release(review, chosen));
  const subjects = () =>
    orders.service.heard.flatMap(({ name, body }) =>
      name === 'admin.acted' && body.action === 'release-household' && rids.includes(body.subject)
        ? [body.subject]
        : [],
    );
  await eventually(() => expect(subjects().sort()).toEqual(chosen.toSorted()));
});

it('hides reviews from other merchants, and pages through them', async () => {
  const [shop, stranger] = [await newShop(), await newShop()];
  const rids = await Promise.all([1, 1, 2, 2].map((number) => shop.buy(home(number))));
  const { items, nextCursor: cursor } = await shop.reviews({ limit: 1 });
  const rest = await shop.reviews({ cursor });
  expect(rest).toMatchObject({ items: [{}], total: 2, nextCursor: null });
  const review = items[0]!;
  expect(await shop.release(review, [rest.items[0]!.id])).toMatchObject({ code: 'INVALID_REQUEST' });

  expect(await stranger.reviews()).toMatchObject({ items: [], total: 0 });
  expect(await stranger.list({ review: review.id })).toEqual([]);
  expect(await stranger.release(review)).toMatchObject({ code: 'NOT_FOUND' });
  const request = { actor: stranger.actor, path: { id: review.id } };
  expect(await client().request('getHouseholdReview', callOf(request))).toMatchObject({ code: 'NOT_FOUND' });
  expect(await held(...rids)).not.toContain(false);
});

it('forgets the home of an erased recipient', async () => {
  const shop = await newShop();
  await client().request('erase-recipients', { rids: [await shop.buy(home(1))] });
  expect(await held(await shop.buy(home(1)))).toEqual([false]);
});

it('waits for a concurrent address change, and holds a paid order until it has been compared', async () => {
  const shop = await newShop();
  const rid = await shop.buy(home(1));
  const late = await shop.reserve(home(2));
  expect(await held(late)).toEqual([false]);
  await database.transaction(async (tx) => {
    const move = () => fulfilment.get(RecipientStore).put(tx, [{ rid, recipient: home(2), isReplaceable: false }]);
    await fulfilment.get(Households).changing(tx, [rid], move);
    await shop.pay(late);
    const waiting = 'SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))';
    await eventually(async () => expect(await tx.query(waiting)).not.toEqual([]));
    expect(await held(late)).toEqual([true]);
  });
  await eventually(async () => expect(await held(rid, late)).toEqual([true, true]));
});

it.each([1, 2, 3])('clears at most one unreviewed order per home, in random concurrent sequence %i', async (seed) => {
  const shop = await newShop();
  const rids: string[] = [];
  for (const number of [1, 1, 2, 3, 4]) rids.push(await shop.reserve(home(number)));
  const paid = new Set<string>();
  const reviewed = new Set<string>();
  /** What a warehouse has sent to each home, if it ships whatever it sees without a hold. */
  const sent = new Map<string, Set<string>>();
  const watch = async () => {
    for (const { id, state, hold, recipient } of await documents(await shop.list())) {
      const street = recipient!.lines![0]!;
      if (state === 'PAID' && !hold && !reviewed.has(id)) sent.set(street, (sent.get(street) ?? new Set()).add(id));
    }
  };
  const release = async (rid: string) => {
    const review = (await shop.reviews()).items.find((one) => one.orders.some(({ id }) => id === rid));
    if (!review) return;
    reviewed.add(rid);
    await shop.release(review, [rid]);
  };
  const play = async ([rid, die]: [string, number]) => {
    if (!paid.has(rid)) {
      paid.add(rid);
      await shop.pay(rid);
    } else if (die === 0) await release(rid);
    else if (die === 1) await shop.ship(rid);
    else await address(rid, home(die - 1));
    await watch();
  };
  const act = fc.tuple(fc.constantFrom(...rids), fc.nat(9));
  for (const acts of await fc.sample(fc.noBias(fc.tuple(act, act, act)), { seed, numRuns: 12 })) {
    await Promise.all(acts.map(play));
    await eventually(async () => expect(await shop.list()).toHaveLength(paid.size));
  }
  expect(Math.max(...sent.values().map(({ size }) => size))).toBe(1);
});

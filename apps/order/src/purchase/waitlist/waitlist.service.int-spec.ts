import type { Reservation, SaleDocument } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { PersonStore } from '../../records/person/person.store.js';
import { StockRecorder } from '../../stock/stock-change/stock-recorder.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import { ServeKeptUnitsJob } from '../place-order/serve-kept-units.job.js';
import { servedAfterEndMs } from './waitlist.service.js';
import { WaitlistStore } from './waitlist.store.js';

let at: PurchaseFixture;
const waitlist = new WaitlistStore();
beforeAll(async () => {
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

const list = { returns: 'list' } as const;
/** A sold-out sale with a list, and the orders that have its units. */
async function soldOut(
  quota: number,
  more: Partial<SaleDocument> = {},
  options: Parameters<PurchaseFixture['sale']>[0] = {},
): Promise<{ sale: string; orders: Reservation[] }> {
  const sale = await at.sale({ items: [{ quota }], ...options, more: { ...list, ...more } });
  const orders = Array.from({ length: quota }, () => at.reservation(sale));
  await at.place(sale, orders);
  return { sale, orders };
}

const joinWaitlist = (sale: string, accountId: string, quantity = 1, { item = 1, ipHash = '' } = {}) =>
  at.tx((tx) => waitlist.add(tx, sale, { accountId, ipHash, items: [{ itemId: `${sale}-${item}`, quantity }] }));
const ordersOf = async (sale: string, accountId: string) =>
  at.database.query<{ rid: string; state: string }>(
    'SELECT rid, state FROM orders WHERE sale_id = $1 AND account_id = $2 ORDER BY created_at',
    [sale, accountId],
  );
const gotUnits = async (sale: string, ...accounts: string[]) =>
  Promise.all(accounts.map(async (account) => (await ordersOf(sale, account)).length > 0));
const serveKept = () => at.get(ServeKeptUnitsJob).run(new AbortController().signal);
/** The newest message to Redis: which of its rows hold units, and the units of its last allotment. */
async function lastSync(sale: string) {
  const { rows, allotments } = (await at.messages('sync-stock', sale)).at(-1)!;
  return { holds: rows.map(({ holds }) => holds), allotment: allotments?.at(-1)?.allotment };
}

describe('waitlist entries for units that come back', () => {
  it.each([
    [1, { holds: [true], allotment: 3 }],
    [3, { holds: [], allotment: 3 }],
  ])(
    'get added units before Redis offers them, and Redis gets the rest: a waitlist entry for %i',
    async (quantity, synced) => {
      const { sale } = await soldOut(1);
      await joinWaitlist(sale, 'ann', quantity);
      const recorder = at.get(StockRecorder);
      const change = {
        saleId: sale,
        rid: `${sale}.more`,
        lane: 0,
        itemId: `${sale}-1`,
        delta: 2,
        accountId: 'o',
        reason: 'more',
      };
      await at.tx((tx) => recorder.add(tx, change, 1));
      expect(await lastSync(sale)).toEqual({ holds: [], allotment: 1 });
      await Promise.all([serveKept(), serveKept()]);
      expect(await lastSync(sale)).toEqual(synced);
    },
  );

  it('become orders with the shipping fee', async () => {
    const shipping = { fee: { amount: 390, currency: 'GBP' }, freeFrom: null, countries: null };
    const { sale, orders } = await soldOut(1, { shipping });
    await joinWaitlist(sale, 'ann');
    await at.close(sale, [orders[0]!.rid]);
    const [served] = await ordersOf(sale, 'ann');
    expect(await at.orders.find(served!.rid)).toMatchObject({ amount: 640, shipping: 390 });
  });

  it('get the units that came back during a pause when the sale continues', async () => {
    const { sale, orders } = await soldOut(1);
    await joinWaitlist(sale, 'ann');
    const setState = (state: string) =>
      at.database.query('UPDATE sale SET state = $2 WHERE sale_id = $1', [sale, state]);
    await setState('PAUSED');
    await at.close(sale, [orders[0]!.rid]);
    await serveKept();
    expect(await lastSync(sale)).toEqual({ holds: [false], allotment: 0 });
    await setState('ARMED');
    await serveKept();
    expect([await gotUnits(sale, 'ann'), await lastSync(sale)]).toEqual([[true], { holds: [true], allotment: 1 }]);
  });

  it('get the units of a refunded order that were not written off', async () => {
    const sale = await at.sale({ items: [{ quota: 2 }], more: list });
    const order = { ...at.reservation(sale), items: [{ itemId: `${sale}-1`, quantity: 2 }] };
    await at.place(sale, [order]);
    for (const account of ['ann', 'bob']) await joinWaitlist(sale, account);
    await at.tx(async (tx) => {
      await at.purchaseService.markPaid(tx, sale, [order.rid]);
      await tx.query(
        `INSERT INTO move (sale_id, rid, number, item_id, quantity, kind, cause) VALUES ($1, $2, 1, $1 || '-1', 1, 'out', 'parcel')`,
        [sale, order.rid],
      );
      await at.purchaseService.ending.begin(tx, sale, [order.rid], 'refunded-by-staff');
    });
    await at.close(sale, [order.rid]);
    expect(await gotUnits(sale, 'ann', 'bob')).toEqual([true, false]);
    expect(await lastSync(sale)).toEqual({ holds: [true, false], allotment: 1 });
  });

  it('get the units of closed orders in their sequence, in the same transaction and in one message to Redis', async () => {
    const { sale, orders } = await soldOut(3);
    for (const account of ['ann', 'bob', 'cat']) await joinWaitlist(sale, account);
    const before = (await at.messages('sync-stock', sale)).length;
    await at.close(sale, [orders[1]!.rid, orders[2]!.rid]);

    expect(await gotUnits(sale, 'ann', 'bob', 'cat')).toEqual([true, true, false]);
    const [anns] = await ordersOf(sale, 'ann');
    expect(anns!.state).toBe('PENDING');
    expect(await at.entries(sale, anns!.rid)).toEqual(['HOLD 1']);
    expect(await at.counters(sale)).toMatchObject({ held: 3, free: 0 });
    const messages = (await at.messages('sync-stock', sale)).slice(before);
    expect(messages.map(({ rows }) => rows.map(({ holds }) => holds))).toEqual([[true, true, false, false]]);
    // Redis takes a row with a higher number than it has given for a sign that it lost data.
    for (const { number } of messages[0]!.rows) expect(orders.map((order) => order.number)).toContain(number);
    const order = (await at.orders.find(anns!.rid))!;
    expect(order.payBy!.getTime() - order.createdAt.getTime()).toBe(600_000);
    expect((await at.messages('order.created', sale)).at(-1)!.orders).toHaveLength(2);
  });

  it('follow each other if one is not paid, and each gets one order', async () => {
    const { sale, orders } = await soldOut(1);
    for (const account of ['ann', 'bob']) await joinWaitlist(sale, account);
    await at.close(sale, [orders[0]!.rid]);
    await at.close(sale, [(await ordersOf(sale, 'ann'))[0]!.rid]);
    const [bobs] = await ordersOf(sale, 'bob');
    await at.close(sale, [bobs!.rid]);
    expect(await ordersOf(sale, 'ann')).toMatchObject([{ state: 'CLOSED' }]);
    expect(await ordersOf(sale, 'bob')).toMatchObject([{ state: 'CLOSED' }]);
    expect(await at.counters(sale)).toMatchObject({ held: 0, free: 1 });
  });

  it('get no units that were free before, because Redis may have promised them to buyers', async () => {
    const sale = await at.sale({ items: [{ quota: 5 }], more: list });
    const order = at.reservation(sale);
    await at.place(sale, [order]);
    for (const account of ['ann', 'bob']) await joinWaitlist(sale, account);
    await at.close(sale, [order.rid]);
    expect(await gotUnits(sale, 'ann', 'bob')).toEqual([true, false]);
  });

  it('are passed over if more units are wished for than came back, and if they are for other items', async () => {
    const { sale, orders } = await soldOut(2, {}, { items: [{ quota: 2 }, { quota: 2 }] });
    await joinWaitlist(sale, 'two', 2);
    await joinWaitlist(sale, 'other', 1, { item: 2 });
    await joinWaitlist(sale, 'one');
    await at.close(sale, [orders[0]!.rid]);
    expect(await gotUnits(sale, 'two', 'other', 'one')).toEqual([false, false, true]);
    await at.close(sale, [orders[1]!.rid, (await ordersOf(sale, 'one'))[0]!.rid]);
    expect(await gotUnits(sale, 'two', 'other')).toEqual([true, false]);
  });

  it('of buyers who have as much as they may by now get nothing, and are deleted', async () => {
    const { sale, orders } = await soldOut(2, { limits: { perAccount: 1, perIp: null } });
    const has = { ...at.reservation(sale), accountId: 'Ann@x.example' };
    await at.close(sale, [orders[0]!.rid]);
    await at.place(sale, [has]);
    await at.pay(sale, has.rid);
    await joinWaitlist(sale, 'ann@x.example');
    await joinWaitlist(sale, 'bob');
    await at.close(sale, [orders[1]!.rid]);
    expect(await gotUnits(sale, 'ann@x.example', 'bob')).toEqual([false, true]);
    expect(await waitlist.find(at.database, sale, 'ann@x.example')).toBeNull();
  });

  it('keep their place while an unpaid order fills the limit, and leave the sequence of the proof', async () => {
    const { sale, orders } = await soldOut(2, { limits: { perAccount: 1, perIp: null } });
    const open = { ...at.reservation(sale), accountId: 'Ann@x.example' };
    await at.close(sale, [orders[0]!.rid]);
    await at.place(sale, [open]);
    for (const account of ['ann@x.example', 'bob', 'cat']) await joinWaitlist(sale, account);
    await at.close(sale, [orders[1]!.rid]);
    expect(await gotUnits(sale, 'ann@x.example', 'bob', 'cat')).toEqual([false, true, false]);
    await at.close(sale, [open.rid]);
    expect(await gotUnits(sale, 'ann@x.example', 'bob', 'cat')).toEqual([true, true, false]);
    const proven = 'SELECT account_id FROM wish WHERE sale_id = $1 AND in_sequence ORDER BY number';
    expect(await at.database.query(proven, [sale])).toEqual([{ account_id: 'bob' }, { account_id: 'cat' }]);
  });

  it('count for the limit per address', async () => {
    const { sale, orders } = await soldOut(3, { limits: { perAccount: null, perIp: 1 } });
    for (const account of ['ann', 'bob']) await joinWaitlist(sale, account, 1, { ipHash: 'aa' });
    await joinWaitlist(sale, 'cat', 1, { ipHash: 'bb' });
    await at.close(sale, [orders[0]!.rid, orders[1]!.rid]);
    await joinWaitlist(sale, 'dan', 1, { ipHash: 'aa' });
    await at.close(sale, [orders[2]!.rid]);
    expect(await gotUnits(sale, 'ann', 'bob', 'cat', 'dan')).toEqual([true, false, true, false]);
  });

  it('get paid orders at once if the items cost nothing', async () => {
    const { sale, orders } = await soldOut(
      1,
      {},
      {
        items: [
          { quota: 1, price: 100 },
          { quota: 1, price: 0 },
        ],
      },
    );
    const free = at.reservation(sale, { items: [{ itemId: `${sale}-2`, quantity: 1 }] });
    await at.tx((tx) => at.purchaseService.park(tx, sale, 0, [free]));
    await joinWaitlist(sale, 'ann', 1, { item: 2 });
    await at.close(sale, [free.rid, orders[0]!.rid]);
    expect(await ordersOf(sale, 'ann')).toMatchObject([{ state: 'PAID' }]);
  });

  it.each([
    ['withdrawn', 'WITHDRAWN', 0],
    ['closed early', 'ENDED', 0],
    ['paused', 'PAUSED', 0],
    ['over for longer than the limit', 'ARMED', servedAfterEndMs],
  ] as const)('get nothing from a sale that is %s', async (_, state, endedMs) => {
    const { sale, orders } = await soldOut(1);
    await joinWaitlist(sale, 'ann');
    const closesAtMs = endedMs > 0 ? Date.now() - endedMs : 4e12;
    await at.database.query('UPDATE sale SET state = $2, closes_at_ms = $3 WHERE sale_id = $1', [
      sale,
      state,
      closesAtMs,
    ]);
    await at.close(sale, [orders[0]!.rid]);
    expect(await gotUnits(sale, 'ann')).toEqual([false]);
    expect(await at.counters(sale)).toMatchObject({ held: 0, free: 1 });
  });

  it('get units after the end of the sale, but only units that the merchant has', async () => {
    const { sale, orders } = await soldOut(2, {}, { items: [{ quota: 2, inventory: 2 }] });
    for (const account of ['ann', 'bob']) await joinWaitlist(sale, account);
    await at.database.query('UPDATE sale SET closes_at_ms = $2, stock_freed = true WHERE sale_id = $1', [
      sale,
      Date.now() - 60_000,
    ]);
    await at.close(sale, [orders[0]!.rid]);
    expect(await gotUnits(sale, 'ann')).toEqual([true]);
    await at.inventory.count(`${sale}-sku-1`, 'merchant', 1, 'operator');
    await at.close(sale, [orders[1]!.rid]);
    expect(await gotUnits(sale, 'bob')).toEqual([false]);
    expect(await waitlist.find(at.database, sale, 'bob')).toMatchObject({ rid: null });
  });

  it('leave other sales as they were: no query and no message more', async () => {
    const sale = await at.sale({ items: [{ quota: 1 }] });
    const order = at.reservation(sale);
    await at.place(sale, [order]);
    await joinWaitlist(sale, 'ann');
    const texts: string[] = [];
    await at.tx(async (tx) => {
      const query = jest.spyOn(tx, 'query');
      await at.purchaseService.closeOrders(tx, sale, [order.rid], 'payment-timeout');
      for (const [statement] of query.mock.calls)
        texts.push(typeof statement === 'string' ? statement : statement.text);
    });
    expect(texts.length).toBeGreaterThan(0);
    expect(texts.filter((text) => /\bwish\b/.test(text))).toEqual([]);
    expect(await gotUnits(sale, 'ann')).toEqual([false]);
  });
});

describe('a waitlist entry', () => {
  it('is one for each person, keeps its place if it is repeated, and goes to the end if it is for other items', async () => {
    const { sale } = await soldOut(1, {}, { items: [{ quota: 1 }, { quota: 1 }] });
    const place = async (account: string) =>
      waitlist.placeOf(at.database, sale, (await waitlist.find(at.database, sale, account))!);
    for (const account of ['ann@x.example', 'bob', 'Ann@x.example']) await joinWaitlist(sale, account);
    expect([await place('ann@x.example'), await place('bob')]).toEqual([1, 2]);
    await joinWaitlist(sale, 'ann@x.example', 1, { item: 2 });
    expect([await place('ann@x.example'), await place('bob')]).toEqual([2, 1]);
    await waitlist.withdraw(at.database, sale, 'bob');
    expect(await waitlist.find(at.database, sale, 'bob')).toBeNull();
    expect(await place('ann@x.example')).toBe(1);
  });

  it("is in the export of a person's data, and is erased with it", async () => {
    const { sale } = await soldOut(1);
    const persons = new PersonStore(at.database, at.get(OrderAnnouncer));
    await joinWaitlist(sale, 'eve');
    const eve = await persons.find('eve');
    expect((await persons.read(eve))['orders.wish']).toMatchObject([{ sale_id: sale, account_id: 'eve' }]);
    expect(await persons.erase(eve, 'person-1')).toEqual({ kept: [], underPseudonym: [] });
    expect(await waitlist.find(at.database, sale, 'eve')).toBeNull();
  });

  it('gets its number only after the waitlist entry before it is committed', async () => {
    const { sale } = await soldOut(1);
    const { later } = await at.tx(async (tx) => {
      await waitlist.add(tx, sale, { accountId: 'ann', ipHash: '', items: [{ itemId: `${sale}-1`, quantity: 1 }] });
      const adding = joinWaitlist(sale, 'bob');
      const waiting = 'SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))';
      await eventually(async () => expect(await tx.query(waiting)).toHaveLength(1), 3_000);
      await waitlist.add(tx, sale, { accountId: 'eve', ipHash: '', items: [{ itemId: `${sale}-1`, quantity: 1 }] });
      return { later: adding };
    });
    await later;
    expect(await waitlist.placeOf(at.database, sale, (await waitlist.find(at.database, sale, 'bob'))!)).toBe(3);
  });

  it('of a blocked account is deleted, whatever the spelling', async () => {
    const { sale } = await soldOut(1);
    for (const account of ['Eve@x.example', 'fay']) await joinWaitlist(sale, account);
    await waitlist.withdrawAll(at.database, ['eve@x.example']);
    expect(await waitlist.find(at.database, sale, 'Eve@x.example')).toBeNull();
    expect(await waitlist.find(at.database, sale, 'fay')).not.toBeNull();
  });
});

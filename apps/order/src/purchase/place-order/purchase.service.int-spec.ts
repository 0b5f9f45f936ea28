import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { fewAtOnce } from '@floodgate/platform/testing';
import { PurchaseFixture } from '../../support/purchase-fixture.js';

let at: PurchaseFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

describe('the limit of a product', () => {
  it('is enforced by Postgres alone, if Redis has accepted too much', async () => {
    const size = { product: 'Runner', productLimit: 2 };
    const sale = await at.sale({ items: [size, size, size, { product: 'Court', productLimit: 1 }] });
    const wants = (accountId: string, ...items: number[]) =>
      at.reservation(sale, { accountId, items: items.map((item) => ({ itemId: `${sale}-${item}`, quantity: 1 })) });
    const refused = 'CLOSED order-rejected';
    const batch = [wants('ada', 1, 2, 3), wants('ada', 1, 4), wants('ada', 2), wants('ada', 3), wants('bob', 3)];
    await at.place(sale, batch);
    expect(await at.statesOf(batch)).toEqual([refused, 'PENDING', 'PENDING', refused, 'PENDING']);
    expect(await at.place(sale, [wants('ada', 3)])).toMatchObject([{ reason: 'order-rejected' }]);
    await at.close(sale, [batch[2]!.rid]);
    expect(await at.place(sale, [wants('ada', 3)])).toMatchObject([{ state: 'PENDING' }]);
  });
});

describe('the purchase service', () => {
  it('turns a reservation into an order: row, ledger, counters, inventory and messages in one transaction', async () => {
    const sale = await at.sale({ items: [{ quota: 5, price: 199 }] });
    const reservation = at.reservation(sale, { quantity: 2 });
    const [order] = await at.place(sale, [reservation]);
    expect(order).toMatchObject({
      rid: reservation.rid,
      state: 'PENDING',
      version: 1,
      amount: 398,
      currency: 'GBP',
      number: reservation.number,
    });
    expect(order!.payBy!.getTime() - order!.createdAt.getTime()).toBe(600_000);
    expect(await at.orders.find(reservation.rid)).toEqual(order);
    expect(await at.counters(sale)).toEqual({ held: 2, sold: 0, free: 3, taken: 2 });
    expect(await at.entries(sale, reservation.rid)).toEqual(['HOLD 2']);
    expect(await at.messages('sync-stock', sale)).toEqual([
      { saleId: sale, lane: 0, rows: [{ ...reservation, version: 1, holds: true, settled: false }] },
    ]);
    expect(await at.messages('order.created', sale)).toMatchObject([
      { orders: [{ rid: reservation.rid, state: 'ORDERED', amount: 398, payByMs: order!.payBy!.getTime() }] },
    ]);
  });

  it('decides each reservation once, however often and in whatever order its message arrives', async () => {
    const sale = await at.sale({ items: [{ quota: 3 }] });
    const all = [1, 2, 3, 4].map(() => at.reservation(sale));
    const [a, b, c, d] = all as [(typeof all)[0], (typeof all)[0], (typeof all)[0], (typeof all)[0]];
    await at.place(sale, [c, c, a]);
    await at.place(sale, [a, b, c, d, b]);
    await at.place(sale, [d, c, b, a]);
    expect(await at.statesOf([a, b, c, d])).toEqual(['PENDING', 'PENDING', 'PENDING', 'CLOSED order-rejected']);
    expect(await at.counters(sale)).toEqual({ held: 3, sold: 0, free: 0, taken: 3 });
    expect((await at.messages('order.created', sale)).flatMap((message) => message.orders)).toHaveLength(3);
    expect(await at.messages('order.closed', sale)).toMatchObject([
      { orders: [{ rid: d.rid, reason: 'order-rejected', version: 1 }] },
    ]);
  });

  it('gives an order all of its items or none; refused units stay free for the next order', async () => {
    const sale = await at.sale({ items: [{ quota: 5 }, { quota: 1 }] });
    const both = (quantity: number) =>
      at.reservation(sale, {
        items: [
          { itemId: `${sale}-1`, quantity: 1 },
          { itemId: `${sale}-2`, quantity },
        ],
      });
    const all = [both(2), both(1), both(1), at.reservation(sale, { quantity: 4 })];
    await at.place(sale, all);
    expect(await at.statesOf(all)).toEqual(['CLOSED order-rejected', 'PENDING', 'CLOSED order-rejected', 'PENDING']);
    expect(await at.counters(sale)).toMatchObject({ held: 5, free: 0 });
    expect(await at.counters(sale, 2)).toMatchObject({ held: 1, free: 0 });
    expect(await at.entries(sale, all[0]!.rid)).toEqual([]);
  });

  it('enforces the limits per account, for the item and for the sale, across batches and after releases', async () => {
    const sale = await at.sale({ items: [{ perAccount: 2 }, {}], perAccount: 3 });
    const of = (accountId: string, item: number, quantity: number) =>
      at.reservation(sale, { accountId, items: [{ itemId: `${sale}-${item}`, quantity }] });
    const all = [of('ann', 1, 2), of('ann', 1, 1), of('ann', 2, 1), of('ann', 2, 1), of('bob', 2, 4), of('bob', 2, 3)];
    await at.place(sale, all.slice(0, 3));
    await at.place(sale, all.slice(3));
    expect(await at.statesOf(all)).toEqual([
      'PENDING',
      'CLOSED order-rejected',
      'PENDING',
      'CLOSED order-rejected',
      'CLOSED order-rejected',
      'PENDING',
    ]);
    await at.close(sale, [all[0]!.rid]);
    const again = [of('ann', 1, 2), of('ann', 1, 1)];
    await at.place(sale, again);
    expect(await at.statesOf(again)).toEqual(['PENDING', 'CLOSED order-rejected']);
  });

  it('refuses orders for which the warehouse has too few units, and gives their units back', async () => {
    const sale = await at.sale({ items: [{ quota: 4, inventory: 2 }] });
    const all = [1, 2, 3].map(() => at.reservation(sale));
    await at.place(sale, all);
    expect(await at.statesOf(all)).toEqual(['PENDING', 'PENDING', 'CLOSED out-of-inventory']);
    expect(await at.entries(sale, all[2]!.rid)).toEqual(['HOLD 1', 'RELEASE 1']);
    expect(await at.counters(sale)).toEqual({ held: 2, sold: 0, free: 2, taken: 2 });
    expect(
      (await at.messages('sync-stock', sale))
        .flatMap((message) => message.rows)
        .filter((row) => !row.holds)
        .map((row) => row.rid),
    ).toEqual([all[2]!.rid]);
  });

  it('marks an order that costs nothing as paid at once, also if the order comes from a replayed dead letter', async () => {
    const sale = await at.sale({ items: [{ price: 0 }, { price: 100 }] });
    const free = at.reservation(sale);
    const parked = at.reservation(sale);
    const mixed = at.reservation(sale, {
      items: [
        { itemId: `${sale}-1`, quantity: 1 },
        { itemId: `${sale}-2`, quantity: 1 },
      ],
    });
    expect(await at.place(sale, [free, mixed])).toMatchObject([
      { state: 'PAID', amount: 0 },
      { state: 'PENDING', amount: 100 },
    ]);
    await at.tx((tx) => at.purchaseService.park(tx, sale, 0, [parked]));
    await at.place(sale, [parked]);
    expect(await at.statesOf([parked])).toEqual(['PAID']);
    expect(await at.entries(sale, free.rid)).toEqual(['HOLD 1', 'SELL 1']);
    expect((await at.messages('order.paid', sale)).flatMap(({ orders }) => orders.map(({ rid }) => rid))).toEqual([
      free.rid,
      parked.rid,
    ]);
  });

  it('closes reservations that arrive after the sale was withdrawn', async () => {
    const sale = await at.sale();
    await at.tx((tx) => at.sales.change(tx, { saleId: sale, version: 2, state: 'WITHDRAWN' }));
    const reservation = at.reservation(sale);
    await at.place(sale, [reservation]);
    expect(await at.statesOf([reservation])).toEqual(['CLOSED sale-withdrawn']);
    expect(await at.counters(sale)).toMatchObject({ held: 0, taken: 0 });
  });

  it('does not create an order for a reservation that was cancelled first', async () => {
    const sale = await at.sale();
    const reservation = at.reservation(sale);
    const cancel = () => at.tx((tx) => at.purchaseService.tombstone(tx, sale, 0, [reservation], 'cancelled-by-buyer'));
    expect(await cancel()).toBe('written');
    expect(await cancel()).toBe('existed');
    await at.place(sale, [reservation]);
    expect(await at.statesOf([reservation])).toEqual(['CLOSED cancelled-by-buyer']);
    expect(await at.counters(sale)).toMatchObject({ held: 0, taken: 0 });
    expect((await at.messages('sync-stock', sale)).flatMap((message) => message.rows)).toMatchObject([
      { version: 1, holds: false, settled: true },
    ]);
  });

  it('keeps the units of reservations in a dead letter, until a replay creates the orders or a close releases the units', async () => {
    const sale = await at.sale({ items: [{ quota: 2 }] });
    const replayed = at.reservation(sale);
    const closed = at.reservation(sale);
    const short = at.reservation(sale);
    const invalid = at.reservation(sale, { items: [{ itemId: `${sale}-9`, quantity: 1 }] });
    const result = await at.tx((tx) => at.purchaseService.park(tx, sale, 0, [replayed, closed, short, invalid]));
    expect(result).toEqual({ parked: [replayed.rid, closed.rid], rejected: [short.rid, invalid.rid] });
    expect(await at.counters(sale)).toEqual({ held: 2, sold: 0, free: 0, taken: 2 });
    await at.place(sale, [replayed]);
    await at.close(sale, [closed.rid], 'order-rejected');
    expect(await at.statesOf([replayed, closed, short, invalid])).toEqual([
      'PENDING',
      'CLOSED order-rejected',
      'CLOSED order-rejected',
      'CLOSED order-rejected',
    ]);
    expect((await at.orders.find(replayed.rid))!.payBy).not.toBeNull();
    expect(await at.counters(sale)).toEqual({ held: 1, sold: 0, free: 1, taken: 1 });
  });

  it('writes nothing if one reservation of the batch names an unknown item, or if the service does not have the sale yet', async () => {
    const sale = await at.sale();
    const good = at.reservation(sale);
    const poison = at.reservation(sale, { items: [{ itemId: `${sale}-9`, quantity: 1 }] });
    await expect(at.place(sale, [good, poison])).rejects.toThrow(`has no item ${sale}-9`);
    await expect(at.place('Unknown', [at.reservation('Unknown')])).rejects.toThrow('has not arrived yet');
    expect(await at.statesOf([good])).toEqual(['none']);
    expect(await at.counters(sale)).toMatchObject({ held: 0, taken: 0 });
  });

  it('never exceeds stock or limits when many consumers decide reservations of one lane', async () => {
    const sale = await at.sale({ items: [{ quota: 40 }, { quota: 25 }], perAccount: 2 });
    const all = Array.from({ length: 120 }, (_, n) =>
      at.reservation(sale, {
        accountId: `account-${n % 50}`,
        items:
          n % 3 === 0
            ? [
                { itemId: `${sale}-1`, quantity: 1 },
                { itemId: `${sale}-2`, quantity: 1 },
              ]
            : [{ itemId: `${sale}-${1 + (n % 2)}`, quantity: 1 }],
      }),
    );
    const chunks = Array.from({ length: 24 }, (_, n) => [
      ...all.slice(n * 5, n * 5 + 5),
      ...all.slice(((n * 7) % 24) * 5, ((n * 7) % 24) * 5 + 5),
    ]);
    await fewAtOnce(chunks, (chunk) => at.place(sale, chunk));
    const live = (await at.statesOf(all)).filter((state) => state === 'PENDING').length;
    const first = await at.counters(sale);
    const second = await at.counters(sale, 2);
    expect(first.free).toBeGreaterThanOrEqual(0);
    expect(second.free).toBeGreaterThanOrEqual(0);
    const rows = await at.database.query<{ units: number; accounts: number }>(
      `SELECT sum(units)::int AS units, count(*) FILTER (WHERE units > 2)::int AS accounts FROM account_usage WHERE sale_id = $1`,
      [sale],
    );
    expect(rows[0]).toEqual({ units: first.held + second.held, accounts: 0 });
    expect((await at.messages('order.created', sale)).flatMap((message) => message.orders)).toHaveLength(live);
  });
});

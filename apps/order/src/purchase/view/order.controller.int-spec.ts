import type { Actor, ResponseOf, RequestOf, OrderView, Outcome, Page, SaleDocument } from '@floodgate/contracts';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { OrderHarness, type Placed } from '../../support/order-harness.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start();
}, 30_000);
afterAll(() => at.stop());

function value<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(outcome.detail);
  return outcome.value;
}

async function orderOf(sale: SaleDocument, accountId: string): Promise<Placed> {
  const placed = at.reserved(sale, accountId);
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [placed.reservation]));
  return placed;
}

const reservation = ({ rid, accountId }: Placed) => at.service.client.request('get-reservation', { rid, accountId });
const order = ({ rid, accountId }: Placed) => at.service.client.request('get-order', { rid, accountId });
const explain = ({ rid, accountId }: Placed) => at.service.client.request('explain-reservation', { rid, accountId });
const actor = (role: string, accountId = 'staff'): Actor => ({ accountId, roles: [role] });

describe('a buyer', () => {
  it('sees when refunded money arrives, in the reservation and in the order', async () => {
    const placed = await at.order();
    at.provider.settle((await at.payment(placed)).paymentId, 'captured');
    expect(value(await at.service.client.request('check-payment', placed))).toEqual({ state: 'captured' });
    await at.database.transaction((tx) => at.orders.startRefunding(tx, placed.saleId, [placed.rid], 'sale-withdrawn'));
    await eventually(async () => expect(await at.state(placed)).toBe('CLOSED sale-withdrawn'));
    const refund = {
      amount: { amount: 250, currency: 'GBP' },
      madeAt: expect.stringMatching(/Z$/),
      arrivesBy: expect.stringMatching(/Z$/),
    };
    const reserved = value(await reservation(placed));
    const ordered = value(await order(placed));
    expect([reserved.refund, ordered.refund]).toEqual([refund, refund]);
    expect(Date.parse(ordered.refund!.arrivesBy!)).toBeGreaterThan(Date.parse(ordered.refund!.madeAt!));
    expect(value(await order(await at.orderIn('CLOSED'))).refund).toBeUndefined();
  });

  it('sees the current state of a reservation and its order', async () => {
    const sale = await at.sale();
    const placed = await orderOf(sale, 'ann');
    const item = { itemId: sale.items[0]!.itemId, quantity: 1 };
    const amount = { amount: 250, currency: 'GBP' };
    expect(value(await reservation(placed))).toMatchObject({
      id: placed.rid,
      saleId: sale.saleId,
      items: [item],
      state: 'ORDERED',
      terminal: false,
      reason: null,
      orderId: placed.rid,
      amount,
      payBy: expect.stringMatching(/^\d{4}-.*\.\d{3}Z$/),
      ahead: 0,
      version: 1,
    });
    expect(value(await order(placed))).toMatchObject({
      id: placed.rid,
      reservationId: placed.rid,
      items: [{ ...item, skuId: sale.items[0]!.skuId, title: 'Item', price: amount }],
      amount,
      state: 'ORDERED',
      reason: null,
    });
    await at.database.transaction((tx) =>
      at.purchaseService.closeOrders(tx, sale.saleId, [placed.rid], 'payment-timeout'),
    );
    expect(value(await reservation(placed))).toMatchObject({
      state: 'RELEASED',
      terminal: true,
      reason: 'payment-timeout',
      version: 2,
      pollAfterMs: 0,
    });
  });

  it('gets the same response if many buyers are answered together', async () => {
    const sale = await at.sale();
    const ann = await orderOf(sale, 'ann');
    const ben = await orderOf(sale, 'ben');
    const wanted = [ben, { ...ann, accountId: 'ben' }, ann].map(({ rid, accountId }) => ({ rid, accountId }));
    const { all } = await at.service.client.request('get-reservations', { wanted });
    expect(all).toEqual(await Promise.all(wanted.map((one) => at.service.client.request('get-reservation', one))));
    expect(all.map((response) => response.ok)).toEqual([true, false, true]);
  });

  it.each([
    ['CLOSING', { state: 'ORDERED', terminal: false, reason: null }],
    ['STUCK', { state: 'QUEUED', terminal: false, orderId: null, amount: null, ahead: null }],
    ['PAID', { state: 'PAID', terminal: true }],
    ['FULFILLED', { state: 'FULFILLED', terminal: true }],
    ['REFUNDING', { state: 'PAID', terminal: false, reason: null }],
  ] as const)('sees an order in the internal state %s with its public state', async (state, seen) => {
    expect(value(await reservation(await at.orderIn(state)))).toMatchObject(seen);
  });

  it("can put the shop's reference on an order; so can the sale's merchant, but no other account", async () => {
    const sale = await at.sale();
    const placed = await orderOf(sale, 'ann');
    const put = (reference: string | null, accountId: string, ...roles: string[]) =>
      at.service.client.request('set-reference', { actor: { accountId, roles }, rid: placed.rid, reference });
    const text = "'; DROP TABLE orders; -- 订单 🛍";
    expect(value(await put(text, 'ann', 'buyer'))).toMatchObject({ id: placed.rid, reference: text, version: 1 });
    expect([value(await reservation(placed)).reference, value(await order(placed)).reference]).toEqual([text, text]);
    const strangers = [
      ['bob', 'buyer'],
      ['ann', 'merchant'],
      [sale.merchantId, 'buyer'],
      ['staff', 'operator'],
    ] as const;
    for (const [accountId, role] of strangers)
      expect(await put('x', accountId, role)).toMatchObject({ ok: false, code: 'NOT_FOUND' });
    expect(value(await put(null, sale.merchantId, 'merchant')).reference).toBeNull();
    await at.database.transaction((tx) =>
      at.purchaseService.closeOrders(tx, sale.saleId, [placed.rid], 'payment-timeout'),
    );
    expect(await put('late', 'ann', 'buyer')).toMatchObject({
      code: 'INVALID_TRANSITION',
      extra: { state: 'RELEASED' },
    });
  });

  it('gets NOT_FOUND for the order of another account and for an unknown one', async () => {
    const placed = await at.order();
    const another = { ...placed, accountId: 'mallory' };
    for (const response of [
      await reservation(another),
      await order(another),
      await explain(another),
      await order({ ...placed, rid: `${placed.saleId}.${'x'.repeat(22)}` }),
      await order({ ...placed, rid: 'no-reservation' }),
    ]) {
      expect(response).toMatchObject({ ok: false, code: 'NOT_FOUND' });
    }
  });

  it('lists only their own orders, newest first, in pages, for one sale or for all', async () => {
    const one = await at.sale();
    const two = await at.sale();
    const mine = [
      await orderOf(one, 'lou'),
      await orderOf(two, 'lou'),
      await orderOf(one, 'lou'),
      await orderOf(two, 'lou'),
    ].map(({ rid }) => rid);
    const ofAnn = await orderOf(one, 'ann');
    const seen: string[] = [];
    for (let cursor: string | null = null, first = true; first || cursor !== null; first = false) {
      const response: ResponseOf<'list-orders'> = await at.service.client.request('list-orders', {
        accountId: 'lou',
        limit: 3,
        cursor,
      });
      const page: Page<OrderView> = value(response);
      seen.push(...page.items.map((item) => item.id));
      cursor = page.nextCursor;
    }
    expect(seen).toEqual(mine.toReversed());
    // Lists that arrive together share statements.
    const lists = await Promise.all(
      ['lou', 'nobody', 'ann'].map((accountId) =>
        at.service.client.request(
          'list-reservations',
          { accountId, saleId: one.saleId, limit: 20, cursor: null },
          { isBundled: true },
        ),
      ),
    );
    expect(lists.map((list) => value(list))).toMatchObject([
      { items: [{ id: mine[2] }, { id: mine[0] }], nextCursor: null },
      { items: [] },
      { items: [{ id: ofAnn.rid }] },
    ]);
  });

  it.each([
    'nonsense',
    'e30',
    Buffer.from('["a","b"]').toString('base64url'),
    Buffer.from('[1e300,""]').toString('base64url'),
  ])('gets INVALID_REQUEST for an unknown cursor: %s', async (cursor) => {
    expect(await at.service.client.request('list-orders', { accountId: 'lou', limit: 3, cursor })).toMatchObject({
      ok: false,
      code: 'INVALID_REQUEST',
    });
  });

  it('gets the ledger entries that explain how an attempt ended', async () => {
    const sale = await at.sale({}, 2);
    const placed = [await orderOf(sale, 'a'), await orderOf(sale, 'b'), await orderOf(sale, 'c')];
    await at.database.transaction((tx) => at.purchaseService.markPaid(tx, sale.saleId, [placed[0]!.rid]));
    await at.database.transaction((tx) =>
      at.purchaseService.closeOrders(tx, sale.saleId, [placed[1]!.rid], 'payment-declined'),
    );
    const entriesOf = async (one: Placed) =>
      value(await explain(one)).entries.map(({ entry, remainingBefore, remainingAfter }) => [
        entry,
        remainingBefore,
        remainingAfter,
      ]);
    expect(await entriesOf(placed[0]!)).toEqual([
      ['HOLD', 2, 1],
      ['SELL', 0, 0],
    ]);
    expect(await entriesOf(placed[1]!)).toEqual([
      ['HOLD', 1, 0],
      ['RELEASE', 0, 1],
    ]);
    expect(await entriesOf(placed[2]!)).toEqual([['NOT_HELD', 0, 0]]);
    expect(value(await explain(placed[2]!))).toMatchObject({ state: 'RELEASED', reason: 'order-rejected', number: 1 });
  });
});

describe('staff', () => {
  it.each([
    ['merchant', 'm-1', true],
    ['merchant', 'm-2', false],
    ['operator', 'o', true],
    ['auditor', 'o', true],
    ['approver', 'o', true],
    ['buyer', 'm-1', false],
  ])('with the role %s and the account %s can read a sale of the merchant m-1: %s', async (role, accountId, may) => {
    const sale = await at.sale();
    const placed = [await at.order(sale), await at.order(sale)].map(({ rid }) => rid).sort();
    const list = (cursor: string | null) =>
      at.service.client.request('list-sale-orders', {
        actor: actor(role, accountId),
        saleId: sale.saleId,
        limit: 1,
        cursor,
      });
    const first = await list(null);
    const report = await at.service.client.request('get-sale-report', {
      actor: actor(role, accountId),
      saleId: sale.saleId,
    });
    expect([first.ok, report.ok]).toEqual([may, may]);
    if (!may) return expect(first).toMatchObject({ code: 'NOT_FOUND' });
    const second = value(await list(value(first).nextCursor));
    const orders = [...value(first).items, ...second.items];
    expect(orders.map((item) => item.id)).toEqual(placed);
    expect(orders.map((item) => item.accountId)).toEqual([expect.any(String), expect.any(String)]);
    return expect(second.nextCursor).toBeNull();
  });

  it('lists the orders of a sale in one state, or of one account', async () => {
    const sale = await at.sale({}, 5);
    const paid = await orderOf(sale, 'auth0|ann');
    const closed = await orderOf(sale, 'bob');
    const open = await orderOf(sale, 'bob');
    await at.database.transaction((tx) => at.purchaseService.markPaid(tx, sale.saleId, [paid.rid]));
    await at.database.transaction((tx) =>
      at.purchaseService.closeOrders(tx, sale.saleId, [closed.rid], 'payment-timeout'),
    );
    await at.service.client.request('set-reference', {
      actor: actor('merchant', 'm-1'),
      rid: open.rid,
      reference: 'SHOP 1',
    });
    const list = async (filter: Partial<RequestOf<'list-sale-orders'>>) => {
      const request = { actor: actor('auditor'), saleId: sale.saleId, limit: 9, cursor: null, ...filter };
      return value(await at.service.client.request('list-sale-orders', request)).items.map(({ id }) => id);
    };
    expect([
      await list({ state: 'PAID' }),
      await list({ state: 'RELEASED' }),
      await list({ state: 'ORDERED' }),
      await list({ state: 'QUEUED' }),
      await list({ accountId: 'auth0|ann' }),
      await list({ accountId: 'bob', state: 'ORDERED' }),
      await list({ id: closed.rid }),
      await list({ reference: 'SHOP 1' }),
      await list({ reference: 'SHOP' }),
    ]).toEqual([[paid.rid], [closed.rid], [open.rid], [], [paid.rid], [open.rid], [closed.rid], [open.rid], []]);
  });

  it('can read the sales of the merchant for whom they act, although their own account has another id', async () => {
    const sale = await at.sale();
    await at.order(sale);
    const may = async (merchantId: string) => {
      const request = {
        actor: { ...actor('merchant', 'ann'), merchantId },
        saleId: sale.saleId,
        limit: 9,
        cursor: null,
      };
      return (await at.service.client.request('list-sale-orders', request)).ok;
    };
    expect([await may('m-1'), await may('m-2')]).toEqual([true, false]);
  });

  it('gets the report of a sale', async () => {
    const sale = await at.sale({}, 3);
    const paid = await at.order(sale);
    const closed = await at.order(sale);
    await at.order(sale);
    await orderOf(sale, 'late');
    await at.database.transaction((tx) => at.purchaseService.markPaid(tx, sale.saleId, [paid.rid]));
    await at.database.transaction((tx) =>
      at.purchaseService.closeOrders(tx, sale.saleId, [closed.rid], 'payment-timeout'),
    );
    const report = value(
      await at.service.client.request('get-sale-report', { actor: actor('operator'), saleId: sale.saleId }),
    );
    expect(report).toMatchObject({
      saleId: sale.saleId,
      funnel: { reserved: 4, ordered: 3, paid: 1, open: 1, released: 2, 'payment-timeout': 1, 'order-rejected': 1 },
      soldOutAt: expect.stringMatching(/Z$/),
      amount: { amount: 250, currency: 'GBP' },
    });
    expect(Object.keys(report.percentiles)).toHaveLength(4);
    expect(report.items).toEqual(sale.items.map(({ itemId }) => ({ itemId, soldOutAt: report.soldOutAt })));
    const sum = (of: 'reserved' | 'ordered' | 'paid' | 'released') =>
      report.perSecond.reduce((total, row) => total + row[of], 0);
    expect([report.startedAt, sum('reserved'), sum('ordered'), sum('paid'), sum('released')]).toEqual([
      expect.stringMatching(/00Z$/),
      4,
      3,
      1,
      2,
    ]);
    expect(report.perSecond.map(({ second }) => second)).toEqual(
      [...new Set(report.perSecond.map(({ second }) => second))].toSorted((a, b) => a - b),
    );
    expect(value(await at.service.client.request('count-orders', { saleId: sale.saleId }))).toEqual({
      reserved: 4,
      ordered: 3,
      paid: 1,
      open: 1,
      released: 2,
      amount: 250,
      asOfMs: expect.any(Number),
    });
    const fresh = value(
      await at.service.client.request('get-sale-report', {
        actor: actor('operator'),
        saleId: (await at.sale()).saleId,
      }),
    );
    expect(fresh).toMatchObject({
      funnel: { reserved: 0 },
      soldOutAt: null,
      amount: { amount: 0 },
      percentiles: {},
      startedAt: null,
      perSecond: [],
    });
  });

  it('sets the inventory, and the change is recorded', async () => {
    const {
      items: [item],
    } = await at.sale({}, 4);
    const { skuId } = item!;
    const set = (sku: string, units: number) =>
      at.service.client.request(
        'setInventory',
        callOf({ actor: actor('operator', 'op-7'), path: { skuId: sku }, body: { units } }),
      );
    expect(value(await set(skuId, 1))).toMatchObject({ skuId, units: 1 });
    expect(value(await set(`new-${skuId}`, 9))).toMatchObject({ skuId: `new-${skuId}`, units: 9 });
    // Blanks at the ends and the Unicode form make no other SKU.
    expect(value(await set(' Tu\u0308r ', 2))).toMatchObject({ skuId: 'Tür', units: 2 });
    expect(
      value(await at.service.client.request('getInventory', callOf({ path: { skuId: `${skuId} ` } }))),
    ).toMatchObject({
      skuId,
      units: 1,
    });
    expect(await at.service.client.request('getInventory', callOf({ path: { skuId: 'nothing' } }))).toMatchObject({
      ok: false,
      code: 'NOT_FOUND',
    });
    const changes = await at.database.query(
      'SELECT sku_id AS sku, actor, units_before AS before, units_after AS after FROM inventory_change WHERE sku_id LIKE $1 ORDER BY id',
      [`%${skuId}`],
    );
    expect(changes).toEqual([
      { sku: skuId, actor: 'op-7', before: 4, after: 1 },
      { sku: `new-${skuId}`, actor: 'op-7', before: null, after: 9 },
    ]);
  });
});

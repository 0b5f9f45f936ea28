import { randomUUID } from 'node:crypto';
import type { RequestOf, SaleDocument } from '@floodgate/contracts';
import { Semaphore } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import { OrderHarness, price, type Placed } from '../../support/order-harness.js';
import { OutsideMoneyStore } from '../money-records/outside-money.store.js';
import { OutsideProvider } from '../provider/outside-provider.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start(undefined, undefined, (database) => [
    new OutsideProvider(new OutsideMoneyStore(database)),
  ]);
}, 60_000);
afterAll(() => at.stop());

type Numbered = Placed & { orderNumber: string };
const merchant = (accountId = 'm-1') => ({ accountId, roles: ['merchant'] });
const confirm = ({ orderNumber }: Numbered, actor = merchant(), body: RequestOf<'confirmShopOrder'>['body'] = {}) =>
  at.service.client.request('confirmShopOrder', callOf({ actor, path: { orderNumber }, body }));
const release = ({ orderNumber }: Numbered, actor = merchant()) =>
  at.service.client.request('releaseShopOrder', callOf({ actor, path: { orderNumber } }));
const refund = ({ orderNumber }: Numbered, body: RequestOf<'refundShopOrder'>['body']) =>
  at.service.client.request('refundShopOrder', callOf({ actor: merchant(), path: { orderNumber }, body }));
const read = async ({ orderNumber }: Numbered, merchantId = 'm-1') =>
  (await at.service.client.request('read-shop-orders', { wanted: [{ merchantId, orderNumber }] })).orders[0];
const notSold = { code: 'INVALID_TRANSITION', reason: 'order-not-sold' };

function reserved(sale: SaleDocument, orderNumber: string = randomUUID()): Numbered {
  const placed = at.reserved(sale);
  return { ...placed, orderNumber, reservation: { ...placed.reservation, shopOrderNumber: orderNumber } };
}

async function place(...orders: Numbered[]): Promise<Numbered> {
  const reservations = orders.map(({ reservation }) => reservation);
  await at.database.transaction((tx) => at.purchaseService.place(tx, orders[0]!.saleId, 0, reservations));
  return orders[0]!;
}

describe('an order number', () => {
  it('belongs to the first order that has it, in any sale of its merchant', async () => {
    const [sale, otherSale] = [await at.sale(), await at.sale()];
    const first = reserved(sale);
    const others = [reserved(sale, first.orderNumber), reserved(otherSale, first.orderNumber)] as const;
    await place(first, others[0]);
    await place(others[1]);
    await place(first);
    expect(await read(first)).toMatchObject({ id: first.rid, state: 'ORDERED', shopOrderNumber: first.orderNumber });
    for (const other of others) expect(await at.row(other)).toMatchObject({ state: 'CLOSED', shopOrderNumber: null });
    expect(await at.units(first)).toMatchObject({ held: 1 });
  });

  it('means nothing at another merchant', async () => {
    const ours = await place(reserved(await at.sale()));
    expect(await read(ours, 'm-2')).toBeNull();
    expect(await confirm(ours, merchant('m-2'))).toMatchObject({ code: 'NOT_FOUND' });
    const theirs = await place(reserved(await at.sale({ merchantId: 'm-2' }), ours.orderNumber));
    accepted(await release(ours, merchant('m-2')));
    expect([await at.state(ours), await at.state(theirs)]).toEqual(['PENDING', 'CLOSED cancelled-by-buyer']);
  });

  it("is found by the search of its merchant's staff", async () => {
    const order = await place(reserved(await at.sale()));
    const search = (merchantId: string) =>
      at.service.client.request('find-paid-orders', { text: order.orderNumber, merchantId });
    expect([await search('m-1'), await search('m-2')]).toEqual([{ rids: [order.rid] }, { rids: [] }]);
  });
});

describe('a release', () => {
  it('frees the units, and may repeat', async () => {
    const order = await place(reserved(await at.sale()));
    for (const response of await Promise.all([release(order), release(order)])) accepted(response);
    expect(await at.units(order)).toEqual({ held: 0, sold: 0, free: 10 });
    expect(await confirm(order)).toMatchObject(notSold);
  });

  it('that overtakes its reservation makes it fail', async () => {
    const order = reserved(await at.sale());
    accepted(await release(order));
    await place(order);
    expect(await read(order)).toMatchObject({ id: order.rid, state: 'RELEASED' });
    expect(await at.units(order)).toEqual({ held: 0, sold: 0, free: 10 });
  });

  it('that races its reservation leaves no unit held', async () => {
    const sale = await at.sale();
    const orders = Array.from({ length: 6 }, () => reserved(sale));
    await Promise.all(orders.flatMap((order) => [place(order), release(order).then(accepted)]));
    expect(await at.units(sale)).toEqual({ held: 0, sold: 0, free: 10 });
  });

  it('is refused once the order is confirmed', async () => {
    const order = await place(reserved(await at.sale()));
    accepted(await confirm(order));
    expect(await release(order)).toMatchObject({ code: 'INVALID_TRANSITION' });
    expect(await at.units(order)).toMatchObject({ sold: 1 });
  });
});

describe('a confirmation', () => {
  it('sells the units once, and stands after a refund', async () => {
    const order = await place(reserved(await at.sale({ payment: 'shop' })));
    for (const response of await Promise.all([confirm(order), confirm(order)])) accepted(response);
    expect(await at.units(order)).toEqual({ held: 0, sold: 1, free: 9 });
    const part = { refundId: 'r-1', paid: { amount: price - 50, currency: 'GBP' } };
    expect(accepted(await refund(order, part))).toMatchObject({ money: 'CAPTURED', refunds: [] });
    accepted(await refund(order, { units: 'sell' }));
    await eventually(async () => expect(await at.units(order)).toEqual({ held: 0, sold: 0, free: 10 }));
    expect(accepted(await confirm(order))).toMatchObject({ state: 'RELEASED' });
  });

  it('of an expired order books no money, so that it cannot buy the units again', async () => {
    const order = await place(reserved(await at.sale({ latePayment: 'reacquire' })));
    await at.database.transaction((tx) =>
      at.purchaseService.closeOrders(tx, order.saleId, [order.rid], 'payment-timeout'),
    );
    expect(await confirm(order)).toMatchObject(notSold);
    accepted(await refund(order, {}));
    accepted(await release(order));
    expect(await at.database.query('SELECT FROM payment WHERE sale_id = $1', [order.saleId])).toEqual([]);
  });

  it('books a refund that has overtaken it', async () => {
    const order = await place(reserved(await at.sale()));
    expect(accepted(await refund(order, { units: 'sell' }))).toMatchObject({ money: 'UNREPORTED' });
    accepted(await confirm(order));
    await eventually(async () => expect(await read(order)).toMatchObject({ state: 'RELEASED' }));
  });
});

it('a refund that has had its turn is booked, although the sale has no turns left for new requests', async () => {
  const order = await place(reserved(await at.sale({ payment: 'shop' })));
  accepted(await confirm(order));
  const acquire = jest.spyOn(Semaphore.prototype, 'acquire').mockResolvedValue(false);
  acquire.mockImplementationOnce(function (this: Semaphore, key) {
    return this.acquireNext(key).then(() => true);
  });
  const response = await refund(order, { units: 'sell' }).finally(() => acquire.mockRestore());
  expect(accepted(response)).toMatchObject({ money: 'REFUNDED' });
});

describe('a free order', () => {
  async function threeFreeUnits(): Promise<Numbered & { skuId: string }> {
    const saleId = randomUUID().slice(0, 8);
    const item = { ...(await at.sale()).items[0]!, itemId: `${saleId}-1`, price: 0 };
    const order = reserved(await at.sale({ saleId, items: [item], payment: 'shop' }));
    order.reservation.items = [{ itemId: item.itemId, quantity: 3 }];
    return { ...(await place(order)), skuId: item.skuId };
  }

  it('can be released', async () => {
    const order = await threeFreeUnits();
    accepted(await release(order));
    accepted(await release(order));
    expect(await at.units(order)).toEqual({ held: 0, sold: 0, free: 10 });
    expect(await confirm(order)).toMatchObject(notSold);
  });

  it("can be confirmed and refunded, also with the shop's own shipping fee", async () => {
    const order = await threeFreeUnits();
    const paid = { amount: 499, currency: 'GBP' };
    accepted(await confirm(order, merchant(), { paid }));
    accepted(await refund(order, { refundId: 'fee', paid }));
    const one: Parameters<typeof refund>[1] = {
      refundId: 'r-1',
      items: [{ skuId: order.skuId, quantity: 1 }],
      units: 'sell',
    };
    accepted(await refund(order, one));
    accepted(await refund(order, one));
    expect(await at.units(order)).toEqual({ held: 0, sold: 2, free: 8 });
    expect(accepted(await refund(order, {}))).toMatchObject({ state: 'RELEASED' });
    expect(await at.units(order)).toEqual({ held: 0, sold: 0, free: 8 });
  });
});

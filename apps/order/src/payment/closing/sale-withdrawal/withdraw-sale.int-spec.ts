import { Jobs } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { OrderHarness, type Placed } from '../../../support/order-harness.js';
import { SaleWithdrawalStore } from './sale-withdrawal.store.js';
import { pageMax, WithdrawSaleJob } from './withdraw-sale.job.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start();
}, 30_000);
afterAll(() => at.stop());

const progress = (saleId: string, accountId = 'o', role = 'operator') =>
  at.service.client.request('get-withdrawal', { actor: { accountId, roles: [role] }, saleId });

async function pay(placed: Placed): Promise<void> {
  const { paymentId } = await at.payment(placed);
  at.provider.settle(paymentId, 'captured');
  await at.database.transaction(async (tx) => {
    await at.purchaseService.markPaid(tx, placed.saleId, [placed.rid]);
    await tx.query(`UPDATE payment SET state = 'CAPTURED', pays = true WHERE payment_id = $1`, [paymentId]);
  });
}

describe('withdrawing a sale', () => {
  it('closes unpaid orders, also with an open payment, refunds paid ones, and refuses later ones', async () => {
    const sale = await at.sale({}, 10);
    const open = await at.order(sale);
    const paying = await at.order(sale);
    const paid = await at.order(sale);
    const fulfilled = await at.order(sale);
    const released = await at.order(sale);
    await at.payment(paying);
    for (const order of [paid, fulfilled]) await pay(order);
    await at.database.transaction((tx) => at.orders.fulfil(tx, sale.saleId, [fulfilled.rid]));
    await at.database.transaction((tx) =>
      at.purchaseService.closeOrders(tx, sale.saleId, [released.rid], 'cancelled-by-buyer'),
    );
    const parked = at.reserved(sale);
    await at.database.transaction((tx) => at.purchaseService.park(tx, sale.saleId, 0, [parked.reservation]));

    await at.service.publisher.publish('sale.changed', { saleId: sale.saleId, version: 9, state: 'WITHDRAWN' });
    await eventually(async () => {
      for (const order of [open, paying, paid, fulfilled, parked])
        expect(await at.state(order)).toBe('CLOSED sale-withdrawn');
    }, 20_000);
    expect(await at.state(released)).toBe('CLOSED cancelled-by-buyer');
    expect(at.provider.refunds).toHaveLength(2);
    expect(await at.entries(fulfilled)).toEqual(['HOLD', 'SELL', 'RELEASE']);
    expect(await at.entries(paid)).toEqual(['HOLD', 'SELL', 'RELEASE']);
    expect(await at.units(sale)).toEqual({ held: 0, sold: 0, free: 10 });

    const late = at.reserved(sale);
    await at.service.publisher.publish('place-order', {
      saleId: sale.saleId,
      lane: 0,
      epoch: 1,
      reservations: [late.reservation],
    });
    await eventually(async () => expect(await at.state(late)).toBe('CLOSED sale-withdrawn'));
    await eventually(async () =>
      expect(
        await at.database.query('SELECT withdrawal_done AS done FROM sale WHERE sale_id = $1', [sale.saleId]),
      ).toEqual([{ done: true }]),
    );
    expect(await progress(sale.saleId)).toMatchObject({
      ok: true,
      value: { open: 0, refunding: 0, closed: 7, total: 7, done: true },
    });
  }, 40_000);

  it('closes the orders page by page, reports its progress, and retries an order that could not be closed', async () => {
    const count = pageMax + 40;
    const sale = await at.sale({}, count);
    const orders = Array.from({ length: count }, () => at.reserved(sale));
    await at.database.transaction((tx) =>
      at.purchaseService.place(
        tx,
        sale.saleId,
        0,
        orders.map((order) => order.reservation),
      ),
    );
    expect(await progress(sale.saleId)).toMatchObject({ ok: false, code: 'INVALID_TRANSITION' });
    // Promotion has withdrawn the sale, and its message is on the way.
    expect(
      await at.service.client.request('get-withdrawal', {
        actor: { accountId: 'o', roles: ['operator'] },
        saleId: sale.saleId,
        withdrawn: true,
      }),
    ).toMatchObject({ value: { open: count, done: false } });
    const stubborn = orders
      .map((order) => order.rid)
      .sort((a, b) => (a < b ? -1 : 1))
      .at(-20)!;
    await at.database.query(`
      CREATE FUNCTION refuse_withdrawal() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'this order stays'; END $$;
      CREATE TRIGGER refuse_withdrawal BEFORE UPDATE ON orders FOR EACH ROW
        WHEN (NEW.state = 'CLOSED' AND NEW.rid = '${stubborn}') EXECUTE FUNCTION refuse_withdrawal();`);
    await at.service.publisher.publish('sale.changed', { saleId: sale.saleId, version: 9, state: 'WITHDRAWN' });
    await eventually(
      async () =>
        expect(await progress(sale.saleId)).toMatchObject({
          value: { open: 1, refunding: 0, closed: count - 1, total: count, done: false },
        }),
      60_000,
    );
    await at.database.query('DROP TRIGGER refuse_withdrawal ON orders');
    await eventually(async () =>
      expect(await progress(sale.saleId)).toMatchObject({ value: { open: 0, closed: count, done: true } }),
    );
    expect(await at.units(sale)).toEqual({ held: 0, sold: 0, free: count });
  }, 120_000);

  it('has no preview for another merchant', async () => {
    const call = {
      actor: { accountId: 'another-merchant', roles: ['merchant'] },
      path: { id: (await at.sale()).saleId },
    };
    expect(await at.service.client.request('previewWithdrawal', callOf(call))).toMatchObject({ code: 'NOT_FOUND' });
  });

  it('is visible only to the merchant of the sale and to operators', async () => {
    const sale = await at.sale();
    for (const [accountId, role] of [
      ['another-merchant', 'merchant'],
      ['o', 'buyer'],
    ] as const)
      expect(await progress(sale.saleId, accountId, role)).toMatchObject({ ok: false, code: 'NOT_FOUND' });
    expect(await progress('none')).toMatchObject({ ok: false, code: 'NOT_FOUND' });
  });
});

it('a sale that only waits for orders in CLOSING is read again after a while, or as soon as they have closed', async () => {
  await at.service.get(Jobs).stop('withdraw-sale', 'sweeper');
  const { saleId, rid } = await at.orderIn('CLOSING', { sale: await at.sale() });
  const withdrawals = at.service.get(SaleWithdrawalStore);
  await at.service.publisher.publish('sale.changed', { saleId, version: 9, state: 'WITHDRAWN' });
  const isUnfinished = async () => (await withdrawals.unfinished()).some((sale) => sale.saleId === saleId);
  await eventually(async () => expect(await isUnfinished()).toBe(true));
  const open = jest.spyOn(withdrawals, 'open');
  const readsSale = async (): Promise<boolean> => {
    open.mockClear();
    await at.service.get(WithdrawSaleJob).run(new AbortController().signal);
    return open.mock.calls.some(([id]) => id === saleId);
  };
  expect([await readsSale(), await readsSale()]).toEqual([true, false]);
  const later = jest.spyOn(performance, 'now').mockReturnValueOnce(Infinity);
  expect(await readsSale()).toBe(true);
  later.mockRestore();
  await at.database.transaction((tx) => at.purchaseService.closeOrders(tx, saleId, [rid], 'sale-withdrawn'));
  await readsSale();
  expect(await isUnfinished()).toBe(false);
});

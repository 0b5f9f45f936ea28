import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { pools } from '../../support/fake-pools.js';
import type { Placed } from '../../support/order-harness.js';
import { merchantOf, named, VoucherHarness, type CodeSale } from '../../support/voucher-harness.js';

let vouchers: VoucherHarness;
beforeAll(async () => {
  vouchers = await VoucherHarness.start();
}, 60_000);
afterAll(() => vouchers.stop());

const redeem = (sale: CodeSale, { rid }: Placed, codes: string[]) =>
  vouchers.at.service.client.request('redeem-codes', { actor: merchantOf(sale), rid, codes });

describe('withdrawing a sale of vouchers', () => {
  it('refunds paid orders without codes, and leaves buyers the vouchers that they have, redeemed or not', async () => {
    const { at } = vouchers;
    const sale = await vouchers.sale(named('w', 3));
    const used = await vouchers.paid(sale);
    const kept = await vouchers.paid(sale);
    const codes = [await vouchers.fulfilled(used), await vouchers.fulfilled(kept)];
    expect(await redeem(sale, used, codes[0]!)).toMatchObject({ ok: true });
    pools.away = true;
    const waiting = await vouchers.paid(sale);
    const refunds = at.provider.refunds.length;
    await at.service.publisher.publish('sale.changed', { saleId: sale.saleId, version: 9, state: 'WITHDRAWN' });
    await eventually(async () => expect(await at.state(waiting)).toBe('CLOSED sale-withdrawn'), 20_000);
    pools.away = false;
    const progress = () =>
      at.service.client.request('get-withdrawal', { actor: merchantOf(sale), saleId: sale.saleId });
    await eventually(async () =>
      expect(
        await at.database.query('SELECT withdrawal_done AS done FROM sale WHERE sale_id = $1', [sale.saleId]),
      ).toEqual([{ done: true }]),
    );
    expect(await progress()).toMatchObject({
      value: { open: 0, refunding: 0, closed: 1, fulfilled: 2, total: 3, done: true },
    });
    expect([await at.state(used), await at.state(kept)]).toEqual(['FULFILLED', 'FULFILLED']);
    expect(at.provider.refunds).toHaveLength(refunds + 1);
    expect(await redeem(sale, kept, codes[1]!)).toMatchObject({ ok: true });
  }, 60_000);
});

describe('a code whose order is refunded', () => {
  it('cannot be redeemed, from the moment at which the refund is requested', async () => {
    const sale = await vouchers.sale(named('f', 2));
    const orders = [await vouchers.paid(sale), await vouchers.paid(sale)] as const;
    const codes = [await vouchers.fulfilled(orders[0]), await vouchers.fulfilled(orders[1])] as const;
    await vouchers.at.database.transaction((tx) =>
      vouchers.at.orders.startRefunding(tx, sale.saleId, [orders[0].rid], 'sale-withdrawn', ['FULFILLED']),
    );
    expect(await redeem(sale, orders[0], codes[0])).toMatchObject({ code: 'INVALID_TRANSITION' });
    // The provider has refunded the payment, and the order does not show it yet.
    await vouchers.at.database.query(`UPDATE payment SET state = 'REFUNDED' WHERE rid = $1`, [orders[1].rid]);
    expect(await redeem(sale, orders[1], codes[1])).toMatchObject({ code: 'INVALID_TRANSITION' });
  });
});

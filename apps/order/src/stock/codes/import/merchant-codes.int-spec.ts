import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Placed } from '../../../support/order-harness.js';
import { itemOf, merchantOf, named, VoucherHarness } from '../../../support/voucher-harness.js';

let vouchers: VoucherHarness;
beforeAll(async () => {
  vouchers = await VoucherHarness.start();
}, 60_000);
afterAll(() => vouchers.stop());

describe('a code of a merchant', () => {
  it('is added once, and later imports say which sale, item and SKU have it', async () => {
    const first = await vouchers.sale(named('gift', 3));
    const next = vouchers.draft(first.merchantId);
    expect(await vouchers.import(next, ['new', 'gift-1', 'new', 'gift-2'])).toEqual({
      added: 1,
      duplicates: 3,
      places: [
        { saleId: first.saleId, itemId: itemOf(first), skuId: first.items[0]!.skuId, codes: 2, first: 1 },
        { saleId: next.saleId, itemId: itemOf(next), skuId: null, codes: 1, first: 2 },
      ],
    });
    expect(await vouchers.import(vouchers.draft(), ['gift-1'])).toMatchObject({ added: 1, duplicates: 0 });
  });

  it('is added once by imports of the same file for several items at the same time', async () => {
    const { merchantId } = vouchers.draft();
    const drafts = Array.from({ length: 4 }, () => vouchers.draft(merchantId));
    const file = named('same', 400);
    const imports = await Promise.all(
      drafts.map((draft, index) => vouchers.import(draft, index % 2 === 0 ? file : file.toReversed())),
    );
    expect(imports.reduce((sum, { added }) => sum + added, 0)).toBe(400);
    for (const { added, duplicates, places = [] } of imports) {
      expect(added + duplicates).toBe(400);
      expect(places.reduce((sum, { codes }) => sum + codes, 0)).toBe(duplicates);
    }
  });

  it('is shown with its PIN, and is the same code without it', async () => {
    const sale = await vouchers.sale([{ code: '6035-0001', pin: '0815' }]);
    expect(await vouchers.import(sale, ['6035-0001', { code: '6035-0001', pin: '4711' }])).toMatchObject({
      added: 0,
      duplicates: 2,
    });
    const order = await vouchers.paid(sale);
    expect(await vouchers.fulfilled(order)).toEqual(['6035-0001 PIN 0815']);
    const redeem = (code: string) =>
      vouchers.at.service.client.request('redeem-codes', { actor: merchantOf(sale), rid: order.rid, codes: [code] });
    expect(await redeem('0815')).toMatchObject({ code: 'NOT_FOUND' });
    expect(await redeem('6035-0001')).toMatchObject({ ok: true });
    // Found, but redeemed already.
    expect(await redeem('6035-0001 PIN 0815')).toMatchObject({ code: 'INVALID_TRANSITION' });
  });

  it('is recognized in another Unicode form, in an import and when it is redeemed', async () => {
    const sale = await vouchers.sale(['Caf\u00e9-1']);
    expect(await vouchers.import(sale, ['Cafe\u0301-1'])).toMatchObject({ added: 0, duplicates: 1 });
    const order = await vouchers.paid(sale);
    expect(await vouchers.fulfilled(order)).toEqual(['Caf\u00e9-1']);
    const redeem = (code: string) =>
      vouchers.at.service.client.request('redeem-codes', { actor: merchantOf(sale), rid: order.rid, codes: [code] });
    expect(await redeem('CAF\u00c9-1')).toMatchObject({ code: 'NOT_FOUND' });
    expect(await redeem('Cafe\u0301-1')).toMatchObject({ ok: true, value: { redeemed: 1 } });
  });
});

describe('codes that the released version has stored', () => {
  it('are duplicates in later imports and can be redeemed, in any Unicode form', async () => {
    const old = vouchers.draft();
    await vouchers.importOld(old, ['Cafe\u0301', 'plain']);
    const sale = await vouchers.sale([], old);
    expect(await vouchers.import(vouchers.draft(old.merchantId), ['Caf\u00e9', 'plain', 'new'])).toMatchObject({
      added: 1,
      duplicates: 2,
      places: [{ saleId: old.saleId, codes: 2, first: 0 }],
    });
    const orders = [await vouchers.paid(sale), await vouchers.paid(sale)];
    const codes = await Promise.all(orders.map((order) => vouchers.fulfilled(order)));
    const cafe = orders[codes.findIndex(([code]) => code !== 'plain')]!;
    expect(
      await vouchers.at.service.client.request('redeem-codes', {
        actor: merchantOf(sale),
        rid: cafe.rid,
        codes: ['Caf\u00e9'],
      }),
    ).toMatchObject({ ok: true });
  });

  it('are issued to one buyer, although they are in two pools', async () => {
    const drafts = [vouchers.draft()];
    drafts.push(vouchers.draft(drafts[0]!.merchantId));
    for (const draft of drafts) await vouchers.importOld(draft, ['twice-1', 'twice-2']);
    const orders: Placed[] = [];
    for (const draft of drafts) {
      const sale = await vouchers.sale([], draft);
      orders.push(await vouchers.at.order(sale), await vouchers.at.order(sale));
    }
    for (const order of orders) await vouchers.pay(order);
    await eventually(async () => {
      const seen = await Promise.all(orders.map((order) => vouchers.seen(order)));
      expect(seen.filter(({ state }) => state === 'RELEASED')).toHaveLength(2);
      expect(seen.flatMap(({ codes = [] }) => codes).toSorted()).toEqual(['twice-1', 'twice-2']);
    }, 20_000);
  });
});

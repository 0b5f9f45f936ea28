import type { SaleDocument } from '@floodgate/contracts';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { merchantOf, named, VoucherHarness } from '../../support/voucher-harness.js';

let vouchers: VoucherHarness;
beforeAll(async () => {
  vouchers = await VoucherHarness.start();
}, 60_000);
afterAll(() => vouchers.stop());

const redeem = (sale: SaleDocument, codes: string[], reference?: string) =>
  vouchers.at.service.client.request('redeem-at-till', { actor: merchantOf(sale), codes, reference });
const lookUp = (sale: SaleDocument, code: string, fuzzy?: boolean) =>
  vouchers.at.service.client.request('look-up-code', { actor: merchantOf(sale), code, fuzzy });

describe('a till that has only codes', () => {
  it('redeems codes of several orders and sales at once, and learns what they are for', async () => {
    const first = await vouchers.sale(named('mug', 1));
    const second = await vouchers.sale(['Caf\u00e9-1'], vouchers.draft(first.merchantId));
    const orders = [await vouchers.paid(first), await vouchers.paid(second)];
    for (const order of orders) await vouchers.fulfilled(order);
    const sales = [first, second];
    expect(await redeem(first, ['mug-0', 'Cafe\u0301-1'])).toMatchObject({
      ok: true,
      value: {
        codes: sales.map(({ items: [item] }, index) => ({
          orderId: orders[index]!.rid,
          itemId: item!.itemId,
          skuId: item!.skuId,
          title: 'Voucher',
        })),
      },
    });
    expect(await redeem(first, ['mug-0'])).toMatchObject({ code: 'INVALID_TRANSITION', extra: { state: 'REDEEMED' } });
  });

  it('redeems none if one of them is unknown, unsold, another shop\u2019s or used, and learns which one', async () => {
    const codes = named('gift', 3);
    const sale = await vouchers.sale(codes);
    const other = await vouchers.sale(['foreign']);
    await vouchers.fulfilled(await vouchers.paid(other));
    const [good = '', used = ''] = [
      ...(await vouchers.fulfilled(await vouchers.paid(sale))),
      ...(await vouchers.fulfilled(await vouchers.paid(sale))),
    ];
    const unsold = codes.find((code) => code !== good && code !== used)!;
    expect(await redeem(sale, [used])).toMatchObject({ ok: true });
    for (const [bad, code] of [
      ['foreign', 'NOT_FOUND'],
      [unsold, 'NOT_FOUND'],
      ['nothing', 'NOT_FOUND'],
      [used, 'INVALID_TRANSITION'],
    ] as const)
      expect(await redeem(sale, [good, bad])).toMatchObject({ code, extra: { errors: [{ path: '/codes/1' }] } });
    expect(await redeem(sale, [good])).toMatchObject({ ok: true });
  });

  it('sees what a code is without using it, and later when it was used', async () => {
    const sale = await vouchers.sale(['look-1']);
    const order = await vouchers.paid(sale);
    await vouchers.fulfilled(order);
    expect(await lookUp(await vouchers.sale([]), 'look-1')).toMatchObject({ code: 'NOT_FOUND' });
    expect(await lookUp(sale, 'look-1')).toMatchObject({
      value: { state: 'valid', orderId: order.rid, title: 'Voucher' },
    });
    expect(await redeem(sale, ['look-1'])).toMatchObject({ ok: true });
    expect(await lookUp(sale, 'look-1')).toMatchObject({
      value: { state: 'redeemed', redeemedAt: expect.stringMatching(/Z$/) },
    });
  });

  it('refuses the code of an order on hold, unless it was already accepted', async () => {
    const sale = await vouchers.sale(['held-1']);
    const order = await vouchers.paid(sale);
    await vouchers.fulfilled(order);
    await vouchers.at.database.query(
      `WITH paid AS (INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, pays)
         SELECT $2, $1, $2, 'stripe', 250, 'GBP', 'CAPTURED', true WHERE NOT EXISTS (SELECT FROM payment WHERE rid = $2 AND pays)
         RETURNING payment_id)
       INSERT INTO dispute SELECT payment_id, 'open', now()
       FROM (TABLE paid UNION SELECT payment_id FROM payment WHERE rid = $2 AND pays) AS paying`,
      [sale.saleId, order.rid],
    );
    expect(await lookUp(sale, 'held-1')).toMatchObject({ value: { state: 'invalid', hold: 'dispute' } });
    const request = { actor: merchantOf(sale), codes: ['held-1'], despiteWithdrawal: true };
    const send = (despiteHold: boolean) =>
      vouchers.at.service.client.request('redeem-at-till', { ...request, despiteHold });
    expect(await send(false)).toMatchObject({ code: 'INVALID_TRANSITION', reason: 'order-on-hold' });
    expect(await send(true)).toMatchObject({ value: { codes: [{ hold: 'dispute' }] } });
  });

  it('finds a code in small letters and without dashes, if it asks for that and only one code matches', async () => {
    const codes = ['SPA-7Q2K-9', 'TWIN-12', 'TWIN1-2'];
    const sale = await vouchers.sale(codes);
    for (const _ of codes) await vouchers.fulfilled(await vouchers.paid(sale));
    expect(await lookUp(sale, 'spa7q2k9', true)).toMatchObject({ value: { state: 'valid', code: 'SPA-7Q2K-9' } });
    expect(await lookUp(sale, 'spa7q2k9')).toMatchObject({ code: 'NOT_FOUND' });
    expect(await lookUp(await vouchers.sale([]), 'spa7q2k9', true)).toMatchObject({ code: 'NOT_FOUND' });
    expect(await lookUp(sale, 'twin12', true)).toMatchObject({ code: 'NOT_FOUND' });
    expect(await lookUp(sale, 'TWIN-12', true)).toMatchObject({ value: { state: 'valid' } });
  });

  it('sees that the code of a refunded order is not valid', async () => {
    const sale = await vouchers.sale(['back-1']);
    const order = await vouchers.paid(sale);
    await vouchers.fulfilled(order);
    await vouchers.at.database.query(`UPDATE payment SET state = 'REFUNDED' WHERE rid = $1`, [order.rid]);
    expect(await lookUp(sale, 'back-1')).toMatchObject({ value: { state: 'invalid' } });
  });

  it('gets the same response for the same reference, and a refusal for another', async () => {
    const sale = await vouchers.sale(['once-1']);
    await vouchers.fulfilled(await vouchers.paid(sale));
    const [first, second] = await Promise.all([redeem(sale, ['once-1'], 'a'), redeem(sale, ['once-1'], 'a')]);
    expect([first.ok, second]).toEqual([true, first]);
    expect(await redeem(sale, ['once-1'], 'b')).toMatchObject({ extra: { state: 'REDEEMED' } });
  });

  it('redeems codes that an earlier release has stored', async () => {
    const sale = await vouchers.sale([]);
    await vouchers.importOld(sale, ['old-1']);
    await vouchers.fulfilled(await vouchers.paid(sale));
    expect(await redeem(sale, ['old-1'])).toMatchObject({ ok: true });
  });
});

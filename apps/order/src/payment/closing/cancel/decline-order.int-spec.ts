import { randomUUID } from 'node:crypto';
import type { SaleDocument } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { agreementAt } from '../../../purchase/steps/order-offer.js';
import { accepted } from '../../../support/accepted.js';
import { pools } from '../../../support/fake-pools.js';
import type { OrderHarness, Placed } from '../../../support/order-harness.js';
import { itemOf, merchantOf, VoucherHarness } from '../../../support/voucher-harness.js';

let vouchers: VoucherHarness;
let at: OrderHarness;
beforeAll(async () => {
  vouchers = await VoucherHarness.start();
  at = vouchers.at;
}, 60_000);
afterEach(() => {
  pools.away = false;
});
afterAll(() => vouchers.stop());

/** A sale of one unit, which is a voucher if there are codes. */
async function saleOf(codes: string[], more: Partial<SaleDocument> = {}, price = 0): Promise<SaleDocument> {
  const draft = vouchers.draft();
  const kind = codes.length > 0 ? 'voucher' : 'goods';
  return vouchers.sale(codes, { ...draft, ...more, items: [{ ...draft.items[0]!, kind, price, quota: 1 }] });
}

/** Places an order as a queue or a raffle does. */
async function win(
  sale: SaleDocument,
  accountId?: string,
  agreed = agreementAt(new Date(Date.now() - 500), null),
): Promise<Placed> {
  const placed = at.reserved(sale, accountId);
  await at.database.transaction((tx) =>
    at.purchaseService.place(tx, sale.saleId, 0, [{ ...placed.reservation, ...agreed }]),
  );
  return placed;
}

async function decline({ rid, accountId }: Placed): Promise<string> {
  const result = await at.service.client.request('cancel-order', {
    rid,
    accountId,
    key: randomUUID(),
    reservation: null,
  });
  return result.ok ? result.value.cancelled.state : result.code;
}

const pageOf = async ({ rid, accountId }: Placed) =>
  accepted(await at.service.client.request('get-order', { rid, accountId, withCodes: false }));
const issued = (order: Placed) => eventually(async () => expect(await at.state(order)).toBe('FULFILLED'));

describe('a free win', () => {
  it.each<[string, Partial<SaleDocument>]>([
    ['shipped', {}],
    ['collected', { collectByMs: Date.now() + 3_600_000 }],
  ])('that has yet to be %s can be declined, which frees its unit once', async (_, terms) => {
    const sale = await saleOf([], terms);
    const order = await win(sale);
    expect(await pageOf(order)).toMatchObject({ state: 'PAID', declinable: true });
    expect(await Promise.all([decline(order), decline(order)])).toEqual(['RELEASED', 'RELEASED']);
    expect(await pageOf(order)).not.toHaveProperty('declinable');
    expect([await at.state(await win(sale)), await at.state(await win(sale))]).toEqual([
      'PAID',
      'CLOSED order-rejected',
    ]);
  });

  it('passes on a code that nobody has seen', async () => {
    const sale = await saleOf(['a']);
    const order = await win(sale);
    await issued(order);
    expect(await pageOf(order)).not.toHaveProperty('codes');
    expect(await decline(order)).toBe('RELEASED');
    expect(await vouchers.fulfilled(await win(sale))).toEqual(['a']);
  });

  it('can be declined before its code is issued', async () => {
    const sale = await saleOf(['a']);
    pools.away = true;
    expect(await decline(await win(sale))).toBe('RELEASED');
    pools.away = false;
    expect(await vouchers.fulfilled(await win(sale))).toEqual(['a']);
  });

  it.each<[string, (order: Placed) => Promise<unknown>]>([
    ['its buyer has read', (order) => vouchers.seen(order)],
    ['an earlier release has sold', ({ rid }) => at.database.query('DELETE FROM code_event WHERE owner = $1', [rid])],
  ])('never passes on a code that %s, even if refunded codes are resold', async (_, show) => {
    const sale = await saleOf(['a', 'b']);
    const item = { actor: merchantOf(sale), saleId: sale.saleId, itemId: itemOf(sale) };
    await at.service.client.request('set-code-policy', { ...item, onRefund: 'return' });
    const order = await win(sale);
    await issued(order);
    await show(order);
    expect(await decline(order)).toBe('RELEASED');
    expect(await vouchers.fulfilled(await win(sale))).toEqual(['b']);
    expect(await vouchers.pool(sale)).toMatchObject({ free: 0, burned: 1 });
  });

  it('can be declined through its link only until its code has been read', async () => {
    const sale = await saleOf(['a', 'b']);
    const throughLink = async ({ rid, accountId }: Placed) => ({
      page: accepted(await at.service.client.request('get-linked-order', { rid, accountId })),
      result: await at.service.client.request('cancel-linked-order', { rid, accountId, key: randomUUID() }),
    });
    const unread = await win(sale);
    await issued(unread);
    expect(await throughLink(unread)).toMatchObject({ page: { declinable: true }, result: { ok: true } });

    const read = await win(sale);
    const codes = await vouchers.fulfilled(read);
    const { page, result } = await throughLink(read);
    expect(result).toMatchObject({ code: 'FORBIDDEN' });
    expect([page.declinable, page.declineNeedsLogin]).toEqual([undefined, true]);
    expect(await vouchers.fulfilled(read)).toEqual(codes);
    expect(await decline(read)).toBe('RELEASED');
  });

  it('is written off if its code was seen and there is no spare', async () => {
    const sale = await saleOf(['a']);
    const order = await win(sale);
    await vouchers.fulfilled(order);
    expect(await decline(order)).toBe('RELEASED');
    expect(await pageOf(await win(sale))).toMatchObject({ state: 'RELEASED', payBy: null });
  });

  it('with a seen code can be declined once per person', async () => {
    const sale = await saleOf(['a', 'b', 'c']);
    const results = [];
    for (const accountId of ['ann@shop.example', 'ann@other.example', 'Ann+2@shop.example']) {
      const order = await win(sale, accountId);
      await vouchers.fulfilled(order);
      results.push(await decline(order));
    }
    expect(results).toEqual(['RELEASED', 'RELEASED', 'INVALID_TRANSITION']);
  });
});

describe('an order cannot be declined', () => {
  it('by someone else', async () => {
    expect(await decline({ ...(await win(await saleOf([]))), accountId: 'stranger' })).toBe('NOT_FOUND');
  });

  it('if its buyer reserved it directly', async () => {
    expect(await decline(await win(await saleOf([]), 'ann', {}))).toBe('INVALID_TRANSITION');
  });

  it('once money was paid for it', async () => {
    const order = await win(await saleOf([], {}, 100));
    await at.database.transaction((tx) => at.purchaseService.markPaid(tx, order.saleId, [order.rid]));
    expect(await decline(order)).toBe('INVALID_TRANSITION');
  });

  it('once one of its codes is redeemed', async () => {
    const draft = vouchers.draft();
    const sale = await vouchers.sale(['a', 'b'], { ...draft, items: [{ ...draft.items[0]!, price: 0 }] });
    const pair = { ...agreementAt(new Date(Date.now() - 500), null), items: [{ itemId: itemOf(sale), quantity: 2 }] };
    const order = await win(sale, 'ann', pair);
    await issued(order);
    accepted(
      await at.service.client.request('redeem-codes', { actor: merchantOf(sale), rid: order.rid, codes: ['a'] }),
    );
    expect(await decline(order)).toBe('INVALID_TRANSITION');
  });
});

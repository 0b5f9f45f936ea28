import { randomUUID } from 'node:crypto';
import { itemId, type Actor, type RequestOf, type ItemQuantity } from '@floodgate/contracts';
import { beforeMigration, callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { migrations } from '../../../migrations/migrations.js';
import { recordWithdrawalRefunds } from '../../../migrations/record-withdrawal-refunds.migration.js';
import { ShopTermsConsumer } from '../../../stock/sale/shop-terms.consumer.js';
import { accepted } from '../../../support/accepted.js';
import { currency } from '../../../support/order-harness.js';
import { paymentWebhook } from '../../../support/payment-webhook.js';
import { merchantOf, named, VoucherHarness } from '../../../support/voucher-harness.js';
import { PaymentWebhookHandler } from '../../race/payment-webhook-handler.js';

jest.setTimeout(60_000);

let vouchers: VoucherHarness;
beforeAll(async () => {
  vouchers = await VoucherHarness.start();
}, 60_000);
afterAll(() => vouchers.stop());

const client = () => vouchers.at.service.client;
const money = (amount: number) => ({ amount, currency });
const fee = 490;
const products = [
  { name: 'ticket', kind: 'voucher', price: 500 },
  { name: 'lamp', kind: 'goods', price: 1_000 },
  { name: 'sticker', kind: 'goods', price: 0 },
] as const;
type Basket = Partial<Record<(typeof products)[number]['name'], number>>;

/** A paid order in a shop with terms, and what its buyer and its merchant can do with it. */
async function bought(basket: Basket, { hasFee = true } = {}) {
  const { at } = vouchers;
  const draft = vouchers.draft();
  const { saleId, merchantId } = draft;
  const body = { merchantId, terms: { url: 'https://shop.example/terms' }, savedAtMs: 1 };
  await at.service
    .get(ShopTermsConsumer)
    .note([{ name: 'shop.saved', body, messageId: randomUUID(), attempt: 1, occurredAtMs: 1 }]);
  const items = products.map(({ name, kind, price }, index) => {
    return { ...draft.items[0]!, itemId: itemId(saleId, index + 1), skuId: name + saleId, title: name, kind, price };
  });
  const shipping = hasFee ? { shipping: { fee: money(fee), freeFrom: null, countries: null } } : {};
  const sale = await at.sale({ saleId, merchantId, items, ...shipping });
  if (basket.ticket) await vouchers.import(sale, named(saleId, 4));
  const units = (some: Basket): ItemQuantity[] =>
    products.flatMap(({ name }, index) => (some[name] ? { itemId: items[index]!.itemId, quantity: some[name] } : []));
  const placed = at.reserved(sale);
  placed.reservation.items = units(basket);
  await at.database.transaction((tx) => at.purchaseService.place(tx, saleId, 0, [placed.reservation]));
  const { rid, accountId } = placed;
  const actor = merchantOf(sale);
  const document = async () => (await client().request('describe-orders', { rids: [rid], actor: null })).orders[0]!;
  const payment = (await document()).amount.amount > 0 ? await at.payment(placed) : null;
  const notify = (type: string, amount = payment!.amount) =>
    at.service
      .get(PaymentWebhookHandler)
      .handle('sandbox', paymentWebhook(placed, payment!.paymentId, type, { amount }));
  if (payment) {
    at.provider.settle(payment.paymentId, 'captured');
    await notify('captured');
  }
  return {
    placed,
    actor,
    units,
    document,
    notify,
    withdraw: async (some?: Basket) => {
      const request = {
        actor: { accountId, roles: ['buyer'] },
        path: { id: rid },
        headers: { 'idempotency-key': randomUUID() },
        body: some ? { items: units(some) } : {},
      };
      return accepted(await client().request('declareBuyerWithdrawal', callOf(request)));
    },
    answer: (number: number) =>
      client().request('answerBuyerWithdrawal', callOf({ actor, path: { id: rid }, body: { number } })),
    settle: (number: number, more: Partial<RequestOf<'settle-buyer-withdrawal'>> = {}) =>
      client().request('settle-buyer-withdrawal', { actor, rid, number, dayMax: 0, ...more }),
    refund: async (what: Partial<RequestOf<'refund-order'>>) =>
      accepted(
        await client().request('refund-order', {
          actor,
          rid,
          key: randomUUID(),
          reason: 'by hand',
          ...what,
        }),
      ),
    states: async () => (await document()).buyerWithdrawals?.map(({ state }) => state),
    isToDo: async () => (await client().request('find-buyer-withdrawals', { merchantId, saleId })).rids.includes(rid),
  };
}
type Bought = Awaited<ReturnType<typeof bought>>;

const dueOf = async (order: Bought, number: number) =>
  accepted(await order.settle(number, { dryRun: true })).settlement.amount.amount;
const ended = (order: Bought) =>
  eventually(
    async () => expect(await order.document()).toMatchObject({ state: 'RELEASED', money: { left: money(0) } }),
    20_000,
  );

describe('settling a withdrawal', () => {
  it('refunds its own items once, and the fee with the last unit', async () => {
    const order = await bought({ lamp: 2 });
    await order.withdraw({ lamp: 1 });
    await order.withdraw({ lamp: 1 });
    expect([await dueOf(order, 2), (await order.document()).refunds]).toEqual([1_000, []]);
    const both = (await Promise.all([order.settle(2), order.settle(2)])).map(accepted);
    expect(both.filter(({ replayed }) => replayed)).toHaveLength(1);
    expect(both[0]!.settlement).toEqual(both[1]!.settlement);
    const { refunds, buyerWithdrawals } = await order.document();
    expect(refunds).toMatchObject([{ amount: money(1_000), id: both[0]!.settlement.refundId }]);
    expect(buyerWithdrawals).toMatchObject([{ state: 'open' }, { state: 'refunded', refundIds: [refunds[0]!.id] }]);
    expect(accepted(await order.settle(1)).settlement).toMatchObject({
      amount: money(1_000 + fee),
      shipping: money(fee),
      units: 'sell',
    });
    await ended(order);
    const timeline = await client().request('tell-order', { actor: order.actor, rid: order.placed.rid });
    expect(JSON.stringify(timeline)).toContain('withdrawal 2 was settled');
  });

  it('accepts items and orders that cost nothing', async () => {
    const mixed = await bought({ lamp: 1, sticker: 1 });
    await mixed.withdraw({ sticker: 1 });
    expect(accepted(await mixed.settle(1)).settlement).toMatchObject({ amount: money(0), left: money(1_000 + fee) });
    expect(await mixed.document()).toMatchObject({ state: 'PAID', refunds: [], lines: [{ owed: 1 }, { owed: 0 }] });
    expect([await mixed.states(), await mixed.isToDo()]).toEqual([['refunded'], false]);
    const free = await bought({ sticker: 2 }, { hasFee: false });
    await free.withdraw();
    accepted(await free.settle(1));
    await ended(free);
  });

  it("is refused for strangers, for an answered or unknown withdrawal, and beyond the support's limit", async () => {
    const order = await bought({ lamp: 4 });
    for (let count = 0; count < 3; count++) await order.withdraw({ lamp: 1 });
    await order.answer(1);
    const support: Actor = { accountId: randomUUID(), roles: ['support'] };
    const responses = [
      await order.settle(2, { actor: { ...order.actor, accountId: 'stranger' } }),
      await order.settle(4),
      await order.settle(1),
      await order.settle(2, { actor: support, dayMax: 1, dryRun: true }),
      await order.settle(2, { actor: support, dayMax: 1 }),
      await order.settle(3, { actor: support, dayMax: 1 }),
    ];
    const results = responses.map((response) => response.ok || response.code);
    expect(results).toEqual(['NOT_FOUND', 'NOT_FOUND', 'INVALID_TRANSITION', true, true, 'RATE_LIMITED']);
    expect(await order.states()).toEqual(['answered', 'refunded', 'open']);
  });
});

describe('a refund that names no withdrawal', () => {
  it('settles the oldest open withdrawal that it covers', async () => {
    const order = await bought({ lamp: 5 });
    for (const lamp of [1, 2, 1]) await order.withdraw({ lamp });
    await order.answer(1);
    const items = order.units({ lamp: 1 });
    await order.refund({ items });
    expect(await order.states()).toEqual(['answered', 'open', 'refunded']);
    await order.refund({ items });
    expect([await order.states(), await dueOf(order, 2)]).toEqual([['answered', 'open', 'refunded'], 1_000]);
    await order.refund({ items });
    expect([await order.states(), await order.isToDo()]).toEqual([['answered', 'refunded', 'refunded'], false]);
    expect([await dueOf(order, 2), (await order.document()).withdrawable]).toEqual([0, items]);
  });

  it('settles a withdrawal from one of two equal units, and leaves the fee', async () => {
    const order = await bought({ lamp: 2 });
    await order.withdraw({ lamp: 1 });
    expect((await order.refund({ items: order.units({ lamp: 1 }) })).refund.left).toEqual(money(1_000 + fee));
    expect(await order.states()).toEqual(['refunded']);
  });

  it('leaves the withdrawal open for the fee, if the buyer keeps nothing', async () => {
    const orders = [await bought({ lamp: 1 }), await bought({ lamp: 1 })] as const;
    for (const order of orders) {
      await order.withdraw();
      await order.refund({ items: order.units({ lamp: 1 }) });
      expect([await order.states(), await order.isToDo(), await dueOf(order, 1)]).toEqual([['open'], true, fee]);
    }
    accepted(await orders[0].settle(1));
    await orders[1].refund({ shipping: true });
    for (const order of orders) {
      expect([await order.states(), await order.isToDo()]).toEqual([['refunded'], false]);
      await ended(order);
    }
  });

  it('settles a withdrawal from the goods that a withdrawn sale refunds', async () => {
    const order = await bought({ ticket: 1, lamp: 1 });
    await vouchers.fulfilled(order.placed);
    await order.withdraw({ lamp: 1 });
    const change = { saleId: order.placed.saleId, version: 9, state: 'WITHDRAWN' } as const;
    await vouchers.at.service.publisher.publish('sale.changed', change);
    await eventually(async () => expect(await order.states()).toEqual(['refunded']), 20_000);
    expect((await order.document()).money.left).toEqual(money(500));
  });

  it.each([
    ['staff', (order: Bought, amount: number) => order.refund({ amount: money(amount) })],
    ['the provider', (order: Bought, _: number, total: number) => order.notify('partly-refunded', money(total))],
  ])('counts as an amount, if %s returned it after the withdrawal', async (_, giveBack) => {
    const order = await bought({ lamp: 3 });
    await giveBack(order, 100, 100);
    await order.withdraw({ lamp: 1 });
    await order.withdraw({ lamp: 1 });
    await giveBack(order, 400, 500);
    expect([await dueOf(order, 1), await dueOf(order, 2)]).toEqual([600, 1_000]);
    await giveBack(order, 900, 1_400);
    expect([await order.states(), (await order.document()).lines[0]!.owed]).toEqual([['refunded', 'open'], 2]);
    expect(accepted(await order.settle(2)).settlement).toMatchObject({ amount: money(700), left: money(900 + fee) });
  });
});

describe('a withdrawn voucher', () => {
  it('is redeemed only on purpose, and not at all after the settlement', async () => {
    const order = await bought({ ticket: 3 });
    const { actor, placed } = order;
    const [kept, despite, stopped] = (await vouchers.fulfilled(placed)) as [string, string, string];
    await order.withdraw({ ticket: 2 });
    const lookUp = async (code: string) => accepted(await client().request('look-up-code', { actor, code }));
    const redeem = (codes: string[], despiteWithdrawal = false) =>
      client().request('redeem-at-till', { actor, codes, despiteWithdrawal });
    const refusal = { code: 'INVALID_TRANSITION', extra: { state: 'WITHDRAWN' } };
    expect(await redeem([kept, despite])).toMatchObject(refusal);
    expect([(await lookUp(kept)).state, (await redeem([kept])).ok]).toEqual(['valid', true]);
    expect(await lookUp(despite)).toMatchObject({ state: 'invalid', withdrawn: true });
    expect(await client().request('redeem-codes', { actor, rid: placed.rid, codes: [despite] })).toMatchObject(refusal);
    accepted(await redeem([despite], true));
    expect(accepted(await order.settle(1)).settlement).toMatchObject({ amount: money(1_000), redeemed: 1 });
    expect((await redeem([stopped], true)).ok).toBe(false);
  });
});

describe('the refunds of earlier releases', () => {
  /** They drop units, and record nothing for the withdrawal. */
  const dropLampSql = `INSERT INTO move (sale_id, rid, number, item_id, quantity, kind, cause)
    SELECT $1, $2, count(*) + 1, $3, 1, 'dropped', 'refund' FROM move WHERE sale_id = $1::text AND rid = $2::text`;
  /** They store the running total of withdrawn units with each item. */
  const addUpToSql = `UPDATE buyer_withdrawal SET items = jsonb_set(items, '{0,upTo}', to_jsonb((ARRAY[1, 3, 4])[number]))`;
  /** Gives the running service the rows that the migration has written. */
  const takeOverSql = `UPDATE buyer_withdrawal w SET refunded_items = m.refunded_items, refunded_at = m.refunded_at
    FROM jsonb_populate_recordset(NULL::buyer_withdrawal, $1) AS m WHERE w.rid = m.rid AND w.number = m.number`;

  it('keep the states that these releases show, after the migration', async () => {
    const order = await bought({ lamp: 5 });
    for (const lamp of [1, 2, 1]) await order.withdraw({ lamp });
    const { database } = vouchers.at;
    const values = [order.placed.saleId, order.placed.rid, order.units({ lamp: 1 })[0]!.itemId];
    for (let count = 0; count < 2; count++) await database.query(dropLampSql, values);
    expect(await order.states()).toEqual(['open', 'open', 'open']);
    await beforeMigration(recordWithdrawalRefunds, { migrations, present: database }, async (earlier) => {
      await earlier.copy(['buyer_withdrawal', 'move'], 'rid = $1', [order.placed.rid]);
      await earlier.database.query(addUpToSql);
      await earlier.upgrade();
      await database.query(takeOverSql, [JSON.stringify(await earlier.database.query('TABLE buyer_withdrawal'))]);
    });
    expect([await order.states(), await dueOf(order, 2)]).toEqual([['refunded', 'open', 'open'], 1_000]);
  });
});

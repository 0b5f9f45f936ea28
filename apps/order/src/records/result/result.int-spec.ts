import { randomBytes, randomUUID } from 'node:crypto';
import type { Actor, RequestOf, SaleDocument } from '@floodgate/contracts';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { PaymentWebhookHandler } from '../../payment/race/payment-webhook-handler.js';
import { addMoves } from '../../purchase/order/order-lines.store.js';
import { AddWavesJob } from '../../stock/stock-change/add-waves.job.js';
import { PassOnUnitsJob } from '../../stock/leftovers/pass-on-units.job.js';
import { accepted } from '../../support/accepted.js';
import type { Placed } from '../../support/order-harness.js';
import { paymentWebhook } from '../../support/payment-webhook.js';
import { VoucherHarness } from '../../support/voucher-harness.js';
import type { Units } from '../overview/item-units.js';

let harness: VoucherHarness;
beforeAll(async () => {
  harness = await VoucherHarness.start();
}, 60_000);
afterAll(() => harness.stop());

const operator: Actor = { accountId: 'o-1', roles: ['operator'] };
const stranger: Actor = { accountId: 'another-merchant', roles: ['merchant'] };

async function resultOf({ saleId }: SaleDocument) {
  const response = await harness.at.service.client.request(
    'getSaleResult',
    callOf({ actor: operator, path: { id: saleId } }),
  );
  if (!response.ok) throw new Error(response.detail);
  return response.value;
}

async function totalsOf({ saleId }: SaleDocument, actor = operator) {
  const response = await harness.at.service.client.request(
    'listSaleTotals',
    callOf({ actor, query: { saleIds: [saleId, 'unknown'] } }),
  );
  return response.ok ? response.value.items : response;
}

const record = (saleId: string, tally: Partial<RequestOf<'record-attempts'>>) =>
  harness.at.service.client.request('record-attempts', {
    saleId,
    tallyId: randomUUID(),
    attempts: 1,
    refused: {},
    missed: {},
    ...tally,
  });

const buy = async (sale: SaleDocument) => pay(await harness.at.order(sale));

async function pay(placed: Placed) {
  const { at } = harness;
  const { paymentId, amount } = await at.payment(placed);
  at.provider.settle(paymentId, 'captured');
  await at.service
    .get(PaymentWebhookHandler)
    .handle('sandbox', paymentWebhook(placed, paymentId, 'captured', { amount }));
  return { ...placed, paymentId, amount };
}

describe('the result of a sale', () => {
  it("has the money of the provider's statement, the units and the time to sell out, and so has the list", async () => {
    const { at } = harness;
    const sale = await at.sale({}, 2);
    await at.orderIn('CLOSED', { sale });
    const first = await buy(sale);
    await buy(sale);
    const money = (amount: number) => ({ amount, currency: sale.currency });
    const price = sale.items[0]!.price;
    await eventually(async () => expect(await totalsOf(sale)).toMatchObject([{ sold: 2, kept: money(2 * price) }]));
    await at.service.client.request('refund-order', {
      actor: operator,
      rid: first.rid,
      key: 'k',
      reason: 'scratched',
      amount: money(30),
    });
    await eventually(async () => expect((await resultOf(sale)).money.returned).toEqual(money(30)));
    expect(at.provider.payments.get(first.paymentId)?.returned).toBe(30);
    await record(sale.saleId, { attempts: 313, refused: { SOLD_OUT: 310 } });

    const result = await resultOf(sale);
    const kept = money(2 * price - 30);
    expect(result).toMatchObject({
      money: { taken: money(2 * price), waiting: money(0), kept },
      orders: { reserved: 3, paid: 2, expired: 1, open: 0 },
      items: [
        {
          skuId: sale.items[0]!.skuId,
          revenue: money(2 * price),
          units: 2,
          sold: 2,
          left: 0,
          missed: 310,
          soldOutAfterMs: expect.any(Number),
        },
      ],
      advice: [{ kind: 'item-sold-out', count: 310 }],
    });
    expect(result.curve.reduce((all, { paid }) => all + paid, 0)).toBe(2);
    expect(await totalsOf(sale)).toMatchObject([{ saleId: sale.saleId, units: 2, sold: 2, kept, isCounting: false }]);
  }, 60_000);

  it('adds the tallies of all gateways, and counts a repeated or overtaken one once', async () => {
    const sale = await harness.at.sale();
    const { itemId } = sale.items[0]!;
    const older = { tallyId: randomUUID(), attempts: 5, refused: { 'LIMIT_REACHED sale': 1 } };
    const newer = { ...older, attempts: 9, refused: { 'LIMIT_REACHED sale': 2, SOLD_OUT: 1 }, missed: { [itemId]: 1 } };
    for (const tally of [older, newer, newer, older]) await record(sale.saleId, tally);
    await record(sale.saleId, {
      attempts: 20,
      refused: { 'LIMIT_REACHED ip': 4, SOLD_OUT: 3 },
      missed: { [itemId]: 3 },
    });
    const reasons = [
      { reason: 'limit', count: 6 },
      { reason: 'sold-out', count: 4 },
    ];
    const limits = [
      { limit: 'ip', count: 4 },
      { limit: 'sale', count: 2 },
    ];
    expect(await resultOf(sale)).toMatchObject({
      attempts: { total: 29, refused: 10, reasons, limits, sinceOpening: true },
      items: [{ missed: 4 }],
    });
    expect(await record('purged', {})).toMatchObject({ ok: true });
  });

  it('advises no higher limit if only a hoarder was refused, also by an earlier release', async () => {
    const sale = await harness.at.sale({ limits: { perAccount: null, perIp: null, unpaidReservations: 1 } });
    await record(sale.saleId, { attempts: 50, refused: { 'LIMIT_REACHED unpaid': 30, 'LIMIT_REACHED sale': 19 } });
    expect(await resultOf(sale)).toMatchObject({
      attempts: { reasons: [{ reason: 'limit', count: 49 }], limits: [{ limit: 'unpaid', count: 49 }] },
      advice: [{ kind: 'unsold', count: 10 }],
    });
  });

  it('does not claim that nobody came if the sale opened before attempts were stored', async () => {
    const sale = await harness.at.sale();
    expect((await resultOf(sale)).attempts).toMatchObject({ total: 0, sinceOpening: true });
    await harness.at.database.query('UPDATE sale SET opened_untallied = true WHERE sale_id = $1', [sale.saleId]);
    expect((await resultOf(sale)).attempts).toBeNull();
    await record(sale.saleId, {});
    expect((await resultOf(sale)).attempts).toMatchObject({ total: 1, sinceOpening: false });
  });

  it('is hidden from other merchants', async () => {
    const sale = await harness.at.sale();
    const response = await harness.at.service.client.request(
      'getSaleResult',
      callOf({ actor: stranger, path: { id: sale.saleId } }),
    );
    expect([response.ok, await totalsOf(sale, stranger)]).toEqual([false, []]);
  });
});

/** Also checks that they add up, and that the list of sales has the same. */
async function expectUnits(sale: SaleDocument, fates: Partial<Units>): Promise<void> {
  const expected = { sold: 0, held: 0, left: 0, writtenOff: 0, passedOn: 0, ...fates };
  const units = Object.values(expected).reduce((sum, count) => sum + count, 0);
  expect((await resultOf(sale)).items).toMatchObject([{ units, ...expected }]);
  expect(await totalsOf(sale)).toMatchObject([{ units, ...expected }]);
}

async function orderOf(sale: SaleDocument, quantity: number) {
  const placed = harness.at.reserved(sale);
  const reservation = { ...placed.reservation, items: [{ itemId: sale.items[0]!.itemId, quantity }] };
  await harness.at.database.transaction((tx) => harness.at.purchaseService.place(tx, sale.saleId, 0, [reservation]));
  return placed;
}

const newId = () => randomBytes(5).toString('hex');

/** A sale of 10 mugs. */
function saleOf(item: Partial<SaleDocument['items'][number]>, changes: Partial<SaleDocument> = {}) {
  const saleId = newId();
  const mug = {
    title: 'Mug',
    imageUrl: null,
    kind: 'goods',
    price: 250,
    listPrice: null,
    quota: 10,
    perAccount: null,
  } as const;
  return harness.at.sale({ saleId, items: [{ ...mug, itemId: `${saleId}-1`, skuId: saleId, ...item }], ...changes });
}

describe('the units of a result', () => {
  it('are not sold once they are refunded by item, also by an earlier release', async () => {
    const { at } = harness;
    const sale = await at.sale();
    const { saleId } = sale;
    const { rid } = await pay(await orderOf(sale, 5));
    await at.order(sale);
    const items = [{ itemId: sale.items[0]!.itemId, quantity: 1 }];
    // An earlier release wrote only the move.
    await at.database.transaction((tx) =>
      addMoves(tx, saleId, [{ rid, kind: 'dropped', cause: 'refund', causeId: null, items }]),
    );
    await expectUnits(sale, { sold: 4, held: 1, left: 4, writtenOff: 1 });
    const refund = { actor: operator, rid, reason: 'withdrawn', items };
    accepted(await at.service.client.request('refund-order', { ...refund, key: 'free' }));
    accepted(await at.service.client.request('refund-order', { ...refund, key: 'broken', itemUnits: 'missing' }));
    await expectUnits(sale, { sold: 2, held: 1, left: 5, writtenOff: 2 });
    // The audit repeats the ledger, in which the unit of the earlier release is still sold.
    expect(
      accepted(await at.service.client.request('auditSale', callOf({ path: { id: saleId } }))).items,
    ).toMatchObject([{ quota: 10, sold: 3, held: 1, available: 5, burned: 1 }]);
  });

  it('are not sold out in a session that has passed them on', async () => {
    const { at } = harness;
    const activity = { id: newId(), title: 'Hours' };
    const sale = await saleOf({ skuId: activity.id }, { activity });
    await saleOf({ skuId: activity.id }, { activity, leftoversFrom: sale.saleId, opensAtMs: Date.now() + 60_000 });
    const { rid } = await orderOf(sale, 10);
    await at.database.transaction((tx) => at.purchaseService.closeOrders(tx, sale.saleId, [rid], 'cancelled-by-buyer'));
    await at.database.query('UPDATE sale SET armed = true, stock_freed = (sale_id = $1) WHERE activity_id = $2', [
      sale.saleId,
      activity.id,
    ]);
    await at.service.get(PassOnUnitsJob).run(new AbortController().signal);
    await expectUnits(sale, { passedOn: 10 });
    const audit = accepted(await at.service.client.request('auditSale', callOf({ path: { id: sale.saleId } })));
    expect(audit.items).toMatchObject([{ quota: 0, passedOn: 10 }]);
    expect(await resultOf(sale)).toMatchObject({
      items: [{ soldOutAfterMs: null }],
      advice: [{ kind: 'unsold', count: 10 }],
    });
  });

  it('are sold out only after the last wave', async () => {
    const { at } = harness;
    const waves = [
      { afterMs: 0, units: 6 },
      { afterMs: 300_000, units: 4 },
    ];
    const sale = await saleOf({ waves });
    const { saleId, items, ridSecret, lanes } = sale;
    const soldOutAfterMs = async () => (await resultOf(sale)).items[0]!.soldOutAfterMs;
    await orderOf(sale, 6);
    await record(saleId, { attempts: 9, refused: { SOLD_OUT: 8 } });
    expect(await resultOf(sale)).toMatchObject({ items: [{ soldOutAfterMs: null, missed: 8 }], advice: [] });
    await at.service
      .get(AddWavesJob)
      .add([{ saleId, itemId: items[0]!.itemId, ridSecret, lanes, number: 2, units: 4 }]);
    expect(await soldOutAfterMs()).toBeNull();
    const beforeMs = Date.now();
    await orderOf(sale, 4);
    expect(await soldOutAfterMs()).toBeGreaterThanOrEqual(beforeMs - sale.opensAtMs);
  });

  it('are sold out only after the last restock, whose rest is not blamed on the price', async () => {
    const { at } = harness;
    const sale = await saleOf({});
    const { saleId } = sale;
    const { itemId } = sale.items[0]!;
    await orderOf(sale, 10);
    await at.database.query('UPDATE sale SET armed = true WHERE sale_id = $1', [saleId]);
    const restock = { actor: operator, saleId, itemId, delta: 5, reason: 'delivery', key: 'k', nowMs: Date.now() };
    accepted(await at.service.client.request('change-stock', restock));
    expect(await resultOf(sale)).toMatchObject({
      items: [{ soldOutAfterMs: null }],
      advice: [],
      obstacles: [{ kind: 'restock-unsold', itemId, count: 5 }],
    });
    const beforeMs = Date.now();
    await orderOf(sale, 5);
    const { advice, obstacles } = await resultOf(sale);
    expect(advice[0]!.afterMs).toBeGreaterThanOrEqual(beforeMs - sale.opensAtMs);
    expect(obstacles).toEqual([]);
  });

  it("are listed in the sale's sequence, also in the report", async () => {
    const [mug] = (await saleOf({})).items;
    const saleId = newId();
    const items = [2, 11, 1, 10].map((n) => ({ ...mug!, itemId: `${saleId}-${n}`, skuId: `${saleId}-${n}` }));
    const sale = await harness.at.sale({ saleId, items });
    const report = accepted(await harness.at.service.client.request('get-sale-report', { actor: operator, saleId }));
    const expected = { items: items.map(({ itemId }) => ({ itemId })) };
    expect([report, await resultOf(sale)]).toMatchObject([expected, expected]);
  });

  it('are not blamed on the price if codes were missing', async () => {
    const sale = await harness.sale(['lost']);
    const placed = await harness.at.order(sale);
    await harness.loseCodes(sale);
    await harness.pay(placed);
    await eventually(async () => expect(await harness.at.state(placed)).toBe('CLOSED out-of-inventory'), 20_000);
    await expectUnits(sale, { left: 9, writtenOff: 1 });
    expect(await resultOf(sale)).toMatchObject({
      advice: [],
      obstacles: [{ kind: 'codes-missing', itemId: sale.items[0]!.itemId, count: 1 }],
    });
  }, 30_000);
});

describe('the totals of a sale whose count takes long', () => {
  it('are the stored ones, without waiting for the orders, and then the new ones', async () => {
    const { database } = harness.at;
    const sale = await harness.at.sale();
    const stored = `INSERT INTO sale_total VALUES ($1, 777, now() - interval '5 minutes', '10 seconds')`;
    await database.query(stored, [sale.saleId]);
    expect(await totalsOf(sale)).toMatchObject([{ kept: { amount: 777 }, isCounting: false }]);
    await database.query(`UPDATE sale_total SET counted_at = now() - interval '1 hour' WHERE sale_id = $1`, [
      sale.saleId,
    ]);
    await database.transaction(async (tx) => {
      await tx.query('LOCK TABLE outside_money');
      expect(await totalsOf(sale)).toMatchObject([{ kept: { amount: 777 }, isCounting: true }]);
    });
    await eventually(async () =>
      expect(await totalsOf(sale)).toMatchObject([{ kept: { amount: 0 }, isCounting: false }]),
    );
  });
});

import { randomUUID } from 'node:crypto';
import type { Actor, Ask, SaleDocument } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { NoticeHandler } from '../../payment/race/notice.handler.js';
import { paymentNotice } from '../../support/payment-notice.js';
import { VoucherHarness } from '../../support/voucher.harness.js';

let harness: VoucherHarness;
beforeAll(async () => {
  harness = await VoucherHarness.start();
}, 60_000);
afterAll(() => harness.stop());

const operator: Actor = { accountId: 'o-1', roles: ['operator'] };
const stranger: Actor = { accountId: 'another-merchant', roles: ['merchant'] };

async function resultOf({ saleId }: SaleDocument) {
  const answer = await harness.at.service.client.ask('get-sale-result', { actor: operator, saleId });
  if (!answer.ok) throw new Error(answer.detail);
  return answer.value;
}

async function totalsOf({ saleId }: SaleDocument, actor = operator) {
  const answer = await harness.at.service.client.ask('list-sale-totals', { actor, saleIds: [saleId, 'unknown'] });
  return answer.ok ? answer.value.items : answer;
}

const record = (saleId: string, tally: Partial<Ask<'record-attempts'>>) =>
  harness.at.service.client.ask('record-attempts', {
    saleId,
    tallyId: randomUUID(),
    attempts: 1,
    refused: {},
    missed: {},
    ...tally,
  });

async function buy(sale: SaleDocument) {
  const { at } = harness;
  const placed = await at.order(sale);
  const { paymentId, amount } = await at.payment(placed);
  at.provider.settle(paymentId, 'captured');
  await at.service.get(NoticeHandler).handle('sandbox', paymentNotice(placed, paymentId, 'captured', { amount }));
  return { ...placed, paymentId, amount };
}

describe('the result of a sale', () => {
  it("has the money of the provider's book, the units and the time to sell out, and so has the list", async () => {
    const { at } = harness;
    const sale = await at.sale({}, 2);
    await at.orderIn('CLOSED', { sale });
    const [first] = [await buy(sale), await buy(sale)];
    const money = (amount: number) => ({ amount, currency: sale.currency });
    const price = sale.items[0]!.price;
    await eventually(async () => expect(await totalsOf(sale)).toMatchObject([{ sold: 2, kept: money(2 * price) }]));
    await at.service.client.ask('refund-order', {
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
      items: [{ units: 2, sold: 2, left: 0, missed: 310, soldOutAfterMs: expect.any(Number) }],
      advice: [{ kind: 'item-sold-out', count: 310 }],
    });
    expect(result.curve.reduce((all, { paid }) => all + paid, 0)).toBe(2);
    expect(await totalsOf(sale)).toEqual([{ saleId: sale.saleId, sold: 2, kept, isCounting: false }]);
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
    expect(await resultOf(sale)).toMatchObject({
      attempts: { total: 29, refused: 10, reasons, sinceOpening: true },
      items: [{ missed: 4 }],
    });
    expect(await record('purged', {})).toMatchObject({ ok: true });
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
    const answer = await harness.at.service.client.ask('get-sale-result', { actor: stranger, saleId: sale.saleId });
    expect([answer.ok, await totalsOf(sale, stranger)]).toEqual([false, []]);
  });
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

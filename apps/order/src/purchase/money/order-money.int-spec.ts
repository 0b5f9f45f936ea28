import { randomUUID } from 'node:crypto';
import type { Actor, RequestOf, OrderEvent } from '@floodgate/contracts';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { OutsideMoneyStore } from '../../payment/money-records/outside-money.store.js';
import { OutsideProvider } from '../../payment/provider/outside-provider.js';
import { ProviderStatement } from '../../payment/provider/provider-statement.js';
import { compareStatement } from '../../records/reconcile/compare-statement.js';
import { PostgresRecordsStore } from '../../records/reconcile/postgres-records.store.js';
import { ShopTermsConsumer } from '../../stock/sale/shop-terms.consumer.js';
import { accepted } from '../../support/accepted.js';
import { currency, price, type OrderHarness, type Placed } from '../../support/order-harness.js';
import { SaleExportHarness } from '../../support/sale-export-harness.js';
import { addMoves } from '../order/order-lines.store.js';

let harness: SaleExportHarness;
let at: OrderHarness;
beforeAll(async () => {
  harness = await SaleExportHarness.start(undefined, undefined, (database) => [
    new OutsideProvider(new OutsideMoneyStore(database)),
  ]);
  at = harness.at;
}, 60_000);
afterAll(() => harness.stop());

const actor: Actor = { accountId: 'm-1', roles: ['merchant'] };
const money = (amount: number) => ({ amount, currency });
const fee = 50;
const shipping = { fee: money(fee), freeFrom: null, countries: null };

async function paidAtTill(placed: Placed, amount: number): Promise<Placed> {
  const report = {
    actor,
    path: { id: placed.rid },
    body: { state: 'captured', reference: 'till-1', paid: money(amount) },
  } as const;
  accepted(await at.service.client.request('reportMoney', callOf(report)));
  return placed;
}

const refund = async ({ rid }: Placed, what: Pick<RequestOf<'refund-order'>, 'amount' | 'items' | 'units'>) =>
  accepted(await at.service.client.request('refund-order', { actor, rid, key: randomUUID(), reason: 'why', ...what }));
const documentOf = async ({ rid }: Placed) =>
  (await at.service.client.request('describe-orders', { rids: [rid], actor: null })).orders[0]!;
const reportOf = async (saleId: string) =>
  accepted(await at.service.client.request('get-sale-report', { actor, saleId }));
const eventOf = (name: string, { rid }: Placed): OrderEvent | undefined =>
  at.service.heard
    .filter((message) => message.name === name)
    .flatMap(({ body }) => (body as { orders: OrderEvent[] }).orders)
    .find((order) => order.rid === rid);

it("shows a shop's discount alike to the buyer and to staff, in the receipt, the message and the report", async () => {
  const placed = await paidAtTill(await at.order(await at.sale({ shipping })), price + fee - 70);
  const { rid, accountId, saleId } = placed;
  const figures = {
    items: money(price),
    charges: [{ kind: 'shipping', amount: money(fee) }],
    price: money(price + fee),
    discount: money(70),
    surplus: money(0),
    taken: money(price + fee - 70),
    returned: money(0),
    waiting: money(0),
    refunded: money(0),
    kept: money(price + fee - 70),
    left: money(price + fee - 70),
  };
  const views = [
    accepted(await at.service.client.request('get-order', { rid, accountId })),
    accepted(
      await at.service.client.request(
        'getReceipt',
        callOf({ actor: { accountId, roles: ['buyer'] }, path: { id: rid } }),
      ),
    ),
    await documentOf(placed),
    await reportOf(saleId),
  ];
  for (const view of views) expect(view.money).toEqual(figures);
  await eventually(() =>
    expect(eventOf('order.paid', placed)).toMatchObject({
      charges: [{ kind: 'shipping', amount: fee }],
      taken: price + fee - 70,
      money: { discount: 70 },
    }),
  );
});

it('has no discount before the order is paid', async () => {
  const { money: unpaid } = await documentOf(await at.order(await at.sale()));
  expect(unpaid).toMatchObject({ price: money(price), discount: money(0), taken: money(0), kept: money(0) });
});

it('counts a returned surplus as no refund, and a refunded item as one', async () => {
  const sale = await at.sale({ shipping });
  const taken = price + fee + 100;
  const changed = await paidAtTill(await at.order(sale), taken);
  const returnedItem = await paidAtTill(await at.order(sale), taken);
  await paidAtTill(await at.order(sale), price + fee);
  await paidAtTill(await at.order(sale), price + fee);
  await refund(changed, { amount: money(100) });
  await refund(returnedItem, { items: returnedItem.reservation.items });
  expect((await documentOf(changed)).money).toMatchObject({
    surplus: money(100),
    refunded: money(0),
    kept: money(price + fee),
  });
  expect((await documentOf(returnedItem)).money).toMatchObject({ refunded: money(price), kept: money(fee + 100) });
  expect((await reportOf(sale.saleId)).money).toMatchObject({
    charges: [{ kind: 'shipping', amount: money(4 * fee) }],
    surplus: money(200),
    taken: money(4 * (price + fee) + 200),
    refunded: money(price),
    kept: money(3 * price + 4 * fee + 100),
  });
});

it('describes for mails the offer of an order, and the units that it keeps after a refund', async () => {
  const placed = await paidAtTill(await at.order(await at.sale({ shipping })), price + fee);
  const { items } = placed.reservation;
  const offers = async () =>
    (await at.service.client.request('describe-offers', { rids: [`${placed.saleId}.unknown`, placed.rid] })).offers;
  expect(await offers()).toMatchObject([{ rid: placed.rid, items: [{ ...items[0], price }], keptUnits: items }]);
  await refund(placed, { items });
  expect(await offers()).toMatchObject([{ items, keptUnits: [] }]);
});

it('reports a refund by staff under its own cause', async () => {
  const placed = await paidAtTill(await at.order(await at.sale()), price);
  await refund(placed, { units: 'sell' });
  const returned = { actor, path: { id: placed.rid }, body: { state: 'refunded', reference: 'till-1' } } as const;
  accepted(await at.service.client.request('reportMoney', callOf(returned)));
  await eventually(async () => expect((await reportOf(placed.saleId)).causes).toEqual({ 'refunded-by-staff': 1 }));
});

describe('after a till has taken more than twice the price', () => {
  const surplus = 4 * price;
  const lamps = ({ reservation }: Placed, quantity: number) => [{ ...reservation.items[0]!, quantity }];

  async function threeLamps(): Promise<Placed> {
    const sale = await at.sale();
    const body = { merchantId: sale.merchantId, terms: { url: 'https://shop.example/terms' }, savedAtMs: 1 };
    const saved = { name: 'shop.saved', body, messageId: randomUUID(), attempt: 1, occurredAtMs: 1 } as const;
    await at.service.get(ShopTermsConsumer).note([saved]);
    const placed = at.reserved(sale);
    placed.reservation.items = lamps(placed, 3);
    await at.database.transaction((tx) => at.purchaseService.place(tx, placed.saleId, 0, [placed.reservation]));
    return paidAtTill(placed, 3 * price + surplus);
  }

  /** The shop makes the refunds that wait for it. Then the order has kept this much, and audit, settlement and export agree. */
  async function expectKept(placed: Placed, kept: number, state = 'PAID'): Promise<void> {
    const { rid, saleId } = placed;
    const report = { state: 'refunded', reference: 'till-1' } as const;
    await eventually(async () => {
      for (const { id: refundId, madeAt } of (await documentOf(placed)).refunds)
        if (madeAt === null)
          accepted(
            await at.service.client.request(
              'reportMoney',
              callOf({ actor, path: { id: rid }, body: { ...report, refundId } }),
            ),
          );
      expect(await documentOf(placed)).toMatchObject({ state, money: { kept: money(kept), waiting: money(0) } });
    });
    const statement = await at.service.get(ProviderStatement).payments(saleId);
    if (statement === 'unreachable') throw new Error('the book cannot be read');
    expect(statement).toMatchObject([{ captured: 3 * price + surplus, refunded: 3 * price + surplus - kept }]);
    expect(compareStatement((await at.service.get(PostgresRecordsStore).read(saleId))!, statement).errors).toEqual([]);
    expect(await harness.findingsOf(await harness.exported(saleId))).toBe('');
    const compared = await at.service.client.request('compareSettlement', callOf({ path: { provider: 'outside' } }), {
      timeoutMs: 20_000,
    });
    expect(accepted(compared).differences.filter(({ orderId }) => orderId === rid)).toEqual([]);
  }

  it('staff return the surplus, refund an item and settle a withdrawal, and the buyer keeps the rest', async () => {
    const placed = await threeLamps();
    const { rid, accountId } = placed;
    await refund(placed, { amount: money(surplus) });
    await refund(placed, { items: lamps(placed, 1) });
    const withdrawal = {
      actor: { accountId, roles: ['buyer'] },
      path: { id: rid },
      headers: { 'idempotency-key': randomUUID() },
      body: { items: lamps(placed, 1) },
    };
    accepted(await at.service.client.request('declareBuyerWithdrawal', callOf(withdrawal)));
    accepted(await at.service.client.request('settle-buyer-withdrawal', { actor, rid, number: 1, dayMax: 10 }));
    await expectKept(placed, price);
    await refund(placed, { units: 'sell' });
    await expectKept(placed, 0, 'RELEASED');
  });

  it('the withdrawal of the sale refunds only the goods that have not left', async () => {
    const placed = await threeLamps();
    const { rid, saleId } = placed;
    await refund(placed, { amount: money(surplus) });
    const shipped = { rid, kind: 'out', cause: 'parcel', items: lamps(placed, 2) } as const;
    await at.database.transaction((tx) => addMoves(tx, saleId, [shipped]));
    await at.service.publisher.publish('sale.changed', { saleId, version: 9, state: 'WITHDRAWN' });
    await eventually(async () => expect((await documentOf(placed)).refunds).toHaveLength(2), 20_000);
    await expectKept(placed, 2 * price);
  });

  it('a part that an earlier release has booked against the price counts once', async () => {
    const placed = await threeLamps();
    await refund(placed, { amount: money(2 * price) });
    await expectKept(placed, price + surplus);
    await at.database.query(
      'UPDATE outside_money SET returned = returned_surplus, returned_surplus = 0 WHERE order_id = $1',
      [placed.rid],
    );
    await refund(placed, { amount: money(surplus) });
    await expectKept(placed, price);
  });
});

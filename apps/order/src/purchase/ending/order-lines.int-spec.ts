import { randomUUID } from 'node:crypto';
import { itemId, type RequestOf, type OrderLineView, type SaleDocument } from '@floodgate/contracts';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { PaymentWebhookHandler } from '../../payment/race/payment-webhook-handler.js';
import { pools } from '../../support/fake-pools.js';
import type { Placed } from '../../support/order-harness.js';
import { paymentWebhook } from '../../support/payment-webhook.js';
import { merchantOf, named, VoucherHarness } from '../../support/voucher-harness.js';
import { orderLinesSql } from '../order/order-lines-sql.js';
import { readOrderLines } from '../order/order-lines.store.js';
import { orderColumns, type OrderRow } from '../order/order-row.js';

let vouchers: VoucherHarness;
beforeAll(async () => {
  vouchers = await VoucherHarness.start();
}, 60_000);
afterAll(() => vouchers.stop());

// SQL and `linesOf` must agree on every order that these tests make.
afterEach(() =>
  vouchers.at.database.transaction(async (tx) => {
    const orders = await tx.query<OrderRow>(`SELECT ${orderColumns} FROM orders o ORDER BY rid FOR UPDATE`);
    const found = await readOrderLines(tx, orders);
    const inSql = await tx.query(
      `SELECT o.rid, l.* FROM orders o, LATERAL ${orderLinesSql} AS l ORDER BY o.rid, l.item_id`,
    );
    const rowOf = ({ itemId: id, refunded = 0, issued = 0, redeemed: _, ...line }: OrderLineView) => ({
      item_id: id,
      refunded,
      issued,
      ...line,
    });
    expect(inSql).toEqual(orders.flatMap(({ rid }) => found.get(rid)!.lines.map((line) => ({ rid, ...rowOf(line) }))));
  }),
);

interface Bought extends Placed {
  sale: SaleDocument;
  ticket: string;
  mug: string;
  paymentId: string;
  codes: string[];
}

/** A paid order in a sale of ten tickets and ten mugs. A mug costs 100. */
async function buy({ tickets = 0, mugs = 0, ticketPrice = 250, codes = 20 }): Promise<Bought> {
  const { at } = vouchers;
  const draft = vouchers.draft();
  const ticket = itemId(draft.saleId, 1);
  const mug = itemId(draft.saleId, 2);
  const item = draft.items[0]!;
  const items = [
    { ...item, price: ticketPrice },
    { ...item, itemId: mug, skuId: `mug-${mug}`, kind: 'goods' as const, price: 100 },
  ];
  const sale = await vouchers.sale(tickets > 0 ? named(ticket, codes) : [], { ...draft, items });
  const placed = at.reserved(sale);
  placed.reservation.items = [
    { itemId: ticket, quantity: tickets },
    { itemId: mug, quantity: mugs },
  ].filter(({ quantity }) => quantity > 0);
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [placed.reservation]));
  const { paymentId, amount } = await at.payment(placed);
  at.provider.settle(paymentId, 'captured');
  await at.service
    .get(PaymentWebhookHandler)
    .handle('sandbox', paymentWebhook(placed, paymentId, 'captured', { amount }));
  const isIssued = tickets > 0 && !pools.away;
  return { ...placed, sale, ticket, mug, paymentId, codes: isIssued ? await vouchers.fulfilled(placed) : [] };
}

const client = () => vouchers.at.service.client;
const ship = async ({ rid }: Placed, isShipped = true) =>
  (await client().request('note-shipments', { rids: [rid], isShipped })).refused.map(({ state }) => state);
const handOver = ({ sale, rid }: Bought) =>
  client().request(
    'handOverOrder',
    callOf({ actor: merchantOf(sale), path: { id: rid }, body: { reference: 'till-1' } }),
  );
const redeem = ({ sale }: Bought, codes: string[]) =>
  client().request('redeem-at-till', { actor: merchantOf(sale), codes });
const refund = ({ sale, rid }: Bought, request: Pick<RequestOf<'refund-order'>, 'items' | 'units'>) =>
  client().request('refund-order', { actor: merchantOf(sale), rid, key: randomUUID(), reason: 'asked', ...request });
const one = (id: string) => ({ items: [{ itemId: id, quantity: 1 }] });
/** Each line as `[out, dropped, owed]`. */
const fates = async (order: Placed) =>
  (await vouchers.seen(order)).lines!.map(({ out, dropped, owed }) => [out, dropped, owed]);
const ended = (order: Placed, cause: string) =>
  eventually(async () => expect(await vouchers.seen(order)).toMatchObject({ state: 'RELEASED', cause }), 20_000);
const sql = (text: string, { saleId }: Placed) => vouchers.at.database.query(text, [saleId]);
/** The free tickets and mugs. */
const free = async (order: Placed) =>
  (
    await sql('SELECT allotment - held - sold - burned AS n FROM lane_item WHERE sale_id = $1 ORDER BY item_id', order)
  ).map((row) => (row as { n: number }).n);

async function chargeBack(order: Bought): Promise<void> {
  const { amount } = await vouchers.seen(order);
  await vouchers.at.service
    .get(PaymentWebhookHandler)
    .handle('sandbox', paymentWebhook(order, order.paymentId, 'refunded', { amount }));
}

async function withdraw(order: Bought): Promise<void> {
  await vouchers.at.service.publisher.publish('sale.changed', { saleId: order.saleId, version: 9, state: 'WITHDRAWN' });
  await eventually(
    async () => expect(await sql('SELECT FROM sale WHERE sale_id = $1 AND withdrawal_done', order)).toHaveLength(1),
    20_000,
  );
}

describe('units that have left', () => {
  it('are not sold again after a chargeback, and nothing more is shipped', async () => {
    const order = await buy({ tickets: 2, mugs: 1 });
    await ship(order);
    await redeem(order, [order.codes[0]!]);
    await expect(chargeBack(order)).resolves.toBeUndefined();
    await ended(order, 'refunded-at-provider');
    expect(await fates(order)).toEqual([
      [1, 1, 0],
      [1, 0, 0],
    ]);
    expect(await free(order)).toEqual([8, 9]);
    expect(await ship(order)).toEqual(['RELEASED']);
  });

  it('are written off even if staff restock the order', async () => {
    const order = await buy({ tickets: 2 });
    await redeem(order, [order.codes[0]!]);
    await refund(order, { units: 'sell' });
    await ended(order, 'refunded-by-staff');
    expect(await free(order)).toEqual([9, 10]);
  });

  it('stay out after a hand-over when their parcel is undone, and get no further parcel', async () => {
    const order = await buy({ tickets: 1, mugs: 2 });
    await ship(order);
    expect(await handOver(order)).toMatchObject({ ok: true });
    await ship(order, false);
    expect(await fates(order)).toEqual([
      [0, 0, 1],
      [2, 0, 0],
    ]);
    expect(await ship(order)).toEqual(['HANDED_OVER']);
  });

  it('cannot be freed by closing the order directly in Postgres', async () => {
    const order = await buy({ mugs: 1 });
    await ship(order);
    expect(await fates(order)).toEqual([[1, 0, 0]]);
    const close = vouchers.at.database.transaction(async (tx) => {
      await vouchers.at.orders.startRefunding(tx, order.saleId, [order.rid], 'cancelled-by-buyer');
      await vouchers.at.orders.close(tx, order.saleId, [order.rid], 'cancelled-by-buyer');
    });
    await expect(close).rejects.toThrow('units that have left cannot be sold again');
  });

  it('include the shipments of earlier releases, which can be undone', async () => {
    const order = await buy({ mugs: 3 });
    await refund(order, one(order.mug));
    await sql('INSERT INTO old_move (sale_id, rid) SELECT sale_id, rid FROM orders WHERE sale_id = $1', order);
    await refund(order, one(order.mug));
    expect(await fates(order)).toEqual([[2, 1, 0]]);
    await ship(order, false);
    expect(await fates(order)).toEqual([[0, 2, 1]]);
  });
});

describe('a refund by item', () => {
  it('ends a ticket, and tells staff of tickets that were used', async () => {
    const order = await buy({ tickets: 3 });
    await redeem(order, [order.codes[2]!]);
    expect(await refund(order, one(order.ticket))).toMatchObject({ value: { refund: { redeemed: 1 } } });
    expect((await vouchers.seen(order)).codes).toEqual([order.codes[0], order.codes[2]]);
    expect(await redeem(order, [order.codes[1]!])).toMatchObject({ code: 'INVALID_TRANSITION' });
    expect(await redeem(order, [order.codes[0]!])).toMatchObject({ ok: true });
  });

  it('limits the tickets of an order that still has all of its codes', async () => {
    const order = await buy({ tickets: 2 });
    await refund(order, one(order.ticket));
    await sql(`UPDATE code SET state = 'ISSUED' WHERE owner LIKE $1 || '.%'`, order);
    expect(await redeem(order, order.codes)).toMatchObject({ extra: { errors: [{ path: '/codes/1' }] } });
    expect(await redeem(order, [order.codes[1]!])).toMatchObject({ ok: true });
    expect(await redeem(order, [order.codes[0]!])).toMatchObject({ extra: { state: 'BURNED' } });
  });

  it('frees a ticket only if a code is left for it, and does not count a used code as spare', async () => {
    const order = await buy({ tickets: 4, codes: 11 });
    const { items } = one(order.ticket);
    expect(await refund(order, { items })).toMatchObject({ value: { refund: { freed: items } } });
    expect(await refund(order, { items })).toMatchObject({ value: { refund: { freed: [], writtenOff: items } } });
    await redeem(order, order.codes.slice(0, 2));
    expect(await refund(order, { items })).toMatchObject({ value: { refund: { freed: [], writtenOff: items } } });
    const next = await vouchers.paid(order.sale);
    await vouchers.fulfilled(next);
    expect(await refund({ ...order, ...next }, { items })).toMatchObject({ value: { refund: { writtenOff: items } } });
    expect(await vouchers.pool(order.sale)).toMatchObject({ free: 6 });
    expect(await free(order)).toEqual([6, 10]);
  });

  it("returns a ticket's code to the pool if the item's policy says so", async () => {
    const order = await buy({ tickets: 2, codes: 10 });
    const { sale, saleId, ticket } = order;
    await client().request('set-code-policy', { actor: merchantOf(sale), saleId, itemId: ticket, onRefund: 'return' });
    await refund(order, one(ticket));
    expect(await vouchers.pool(sale)).toMatchObject({ free: 9, issued: 1, burned: 0 });
    expect(await free(order)).toEqual([9, 10]);
  });

  it('gives no code for a ticket that was refunded while the order waited for its codes', async () => {
    pools.away = true;
    const order = await buy({ tickets: 2, codes: 10 });
    await refund(order, one(order.ticket));
    pools.away = false;
    expect(await vouchers.fulfilled(order)).toHaveLength(1);
    expect(await vouchers.pool(order.sale)).toMatchObject({ free: 9 });
    expect(await free(order)).toEqual([9, 10]);
  });

  it('leaves a free ticket valid, although it returns all money', async () => {
    const order = await buy({ tickets: 1, mugs: 1, ticketPrice: 0 });
    await refund(order, one(order.mug));
    const reported = () =>
      vouchers.at.service.heard.filter(
        ({ name, body }) => name === 'order.part-refunded' && JSON.stringify(body).includes(order.rid),
      );
    await eventually(() => expect(reported()).toHaveLength(1), 20_000);
    expect(await sql('SELECT state FROM payment WHERE sale_id = $1', order)).toEqual([{ state: 'REFUNDED' }]);
    expect(await ship(order)).toEqual(['NOTHING_OWED']);
    expect(await redeem(order, order.codes)).toMatchObject({ ok: true });
    await refund(order, { units: 'sell' });
    await ended(order, 'refunded-by-staff');
  });
});

describe('a withdrawal', () => {
  it('refunds the goods of an order whose buyer keeps a voucher', async () => {
    const order = await buy({ tickets: 1, mugs: 2 });
    await withdraw(order);
    await eventually(() => expect(vouchers.at.provider.payments.get(order.paymentId)?.returned).toBe(200), 20_000);
    expect(await fates(order)).toEqual([
      [0, 0, 1],
      [0, 2, 0],
    ]);
    expect(await free(order)).toEqual([9, 10]);
    expect(await redeem(order, order.codes)).toMatchObject({ ok: true });
  });

  it('refunds an order whose shipping is undone later', async () => {
    const order = await buy({ mugs: 1 });
    await ship(order);
    await withdraw(order);
    expect(await vouchers.at.state(order)).toBe('PAID');
    await ship(order, false);
    await ended(order, 'sale-withdrawn');
    expect(await free(order)).toEqual([10, 10]);
  });
});

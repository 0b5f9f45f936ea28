import { randomUUID } from 'node:crypto';
import {
  itemId,
  type Actor,
  type RequestOf,
  type ItemQuantity,
  type SaleDocument,
  type View,
} from '@floodgate/contracts';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { Semaphore } from '@floodgate/platform';
import { OutsideMoneyStore } from '../../payment/money-records/outside-money.store.js';
import { OutsideProvider } from '../../payment/provider/outside-provider.js';
import { PaymentWebhookHandler } from '../../payment/race/payment-webhook-handler.js';
import { addMoves } from '../../purchase/order/order-lines.store.js';
import { noSuchOrder } from '../../purchase/order/order-row.js';
import { StaffOrders, turnsPerSale } from '../../purchase/staff/staff-orders.js';
import { itemErrors } from '../../records/reconcile/compare.js';
import { PostgresRecordsStore } from '../../records/reconcile/postgres-records.store.js';
import { accepted } from '../../support/accepted.js';
import { currency, OrderHarness, price, type Placed } from '../../support/order-harness.js';

const merchant = { accountId: 'm-1', roles: ['merchant'] };
const hourMs = 3_600_000;

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start(undefined, undefined, (database) => [
    new OutsideProvider(new OutsideMoneyStore(database)),
  ]);
}, 60_000);
afterAll(() => at.stop());

type Changes = Partial<RequestOf<'handOverOrder'>['body']> & { actor?: Actor };

const handOver = (placed: Pick<Placed, 'rid'>, { actor = merchant, ...body }: Changes = {}) =>
  at.service.client.request(
    'handOverOrder',
    callOf({ actor, path: { id: placed.rid }, body: { reference: 'pickup', ...body } }),
  );

async function handedOver(placed: Pick<Placed, 'rid'>, changes: Changes = {}) {
  return accepted(await handOver(placed, changes));
}

/** An order of several units. */
async function orderOf(sale: SaleDocument, items: ItemQuantity[]): Promise<Placed> {
  const placed = at.reserved(sale);
  placed.reservation.items = items;
  await at.database.transaction((tx) => at.purchaseService.place(tx, placed.saleId, 0, [placed.reservation]));
  return placed;
}

async function seen({ rid, accountId }: Pick<Placed, 'rid' | 'accountId'>): Promise<View.OrderView> {
  return accepted(await at.service.client.request('get-order', { rid, accountId }));
}

/** What the audit would find wrong within Postgres. */
async function errorsOf({ saleId }: SaleDocument): Promise<unknown[]> {
  const records = (await at.service.get(PostgresRecordsStore).read(saleId))!;
  return [...records.contradictions, ...records.errors, ...records.items.flatMap(itemErrors)];
}

describe('goods that are handed over', () => {
  it('are refused if all of them were refunded by item', async () => {
    const placed = await at.orderIn('PAID');
    const refunded = { rid: placed.rid, kind: 'dropped', cause: 'refund', items: placed.reservation.items } as const;
    await at.database.transaction((tx) => addMoves(tx, placed.saleId, [refunded]));
    expect(await handOver(placed)).toMatchObject({
      code: 'INVALID_TRANSITION',
      detail: expect.stringContaining('refunded'),
    });
  });

  it('fulfil their order once, and its units are not sold again', async () => {
    const placed = await at.orderIn('PAID');
    const responses = await Promise.all([handedOver(placed), handedOver(placed)]);
    const response = {
      orderId: placed.rid,
      state: 'FULFILLED',
      amount: { amount: price, currency },
      handedOverAt: responses[0].handedOverAt,
    };
    expect([...responses, await handedOver(placed)]).toEqual([response, response, response]);
    expect(await seen(placed)).toMatchObject({ state: 'FULFILLED' });
    const reported = () =>
      at.service.heard.filter(
        ({ name, body }) => name === 'order.fulfilled' && JSON.stringify(body).includes(placed.rid),
      );
    await eventually(() => expect(reported()).toHaveLength(1));
    const refund = { actor: merchant, rid: placed.rid, key: randomUUID(), reason: 'r', units: 'sell' } as const;
    expect(await at.service.client.request('refund-order', refund)).toMatchObject({ code: 'INVALID_TRANSITION' });
  });

  it('keep their response if a refund follows, but only for the same till', async () => {
    const placed = await at.orderIn('PAID');
    const response = await handedOver(placed, { reference: 'till-1' });
    const refund = { actor: merchant, rid: placed.rid, key: randomUUID(), reason: 'r', units: 'missing' } as const;
    expect(await at.service.client.request('refund-order', refund)).toMatchObject({ ok: true });
    expect(await handOver(placed, { reference: 'till-1' })).toEqual({ ok: true, value: response });
    expect(await handOver(placed, { reference: 'till-2' })).toMatchObject({ code: 'INVALID_TRANSITION' });
  });

  it('are refused for orders that are not paid, that have ended, that get codes, and of other merchants', async () => {
    for (const state of ['PENDING', 'REFUNDING', 'CLOSED'] as const)
      expect(await handOver(await at.orderIn(state))).toMatchObject({ code: 'INVALID_TRANSITION' });
    const paid = await at.orderIn('PAID');
    const stranger = { accountId: 'm-2', roles: ['merchant'] };
    expect(await handOver(paid, { actor: stranger })).toMatchObject({ code: 'NOT_FOUND' });
    expect(await handOver(paid, { missing: [{ itemId: 'x', quantity: 1 }] })).toMatchObject({
      code: 'INVALID_REQUEST',
    });
    expect(await at.state(paid)).toBe('PAID');
    const saleId = randomUUID().slice(0, 8);
    const voucher = { itemId: itemId(saleId, 1), skuId: 'v', title: 'V', imageUrl: null, kind: 'voucher' as const };
    const sale = await at.sale({ saleId, items: [{ ...voucher, price, listPrice: null, quota: 1, perAccount: null }] });
    const codes = {
      importId: randomUUID(),
      chunk: 0,
      actor: merchant,
      saleId,
      itemId: voucher.itemId,
      codes: [saleId],
    };
    await at.service.client.request('import-codes', codes);
    expect(await handOver(await at.orderIn('PAID', { sale }))).toMatchObject({ code: 'INVALID_TRANSITION' });
  });
});

it('hand-overs and reports of money that wait for one sale leave connections to other sales', async () => {
  const crowded = await at.orderIn('PAID');
  const other = await at.orderIn('PAID');
  const staffOrders = at.service.get(StaffOrders);
  const lock = staffOrders.lock.bind(staffOrders);
  const free = Promise.withResolvers<void>();
  let waiting = 0;
  const locking = jest.spyOn(staffOrders, 'lock').mockImplementation(async (tx, actor, rid) => {
    if (rid !== crowded.rid) return lock(tx, actor, rid);
    waiting++;
    await free.promise;
    return noSuchOrder();
  });
  const body = { state: 'captured', reference: 'r-1' } as const;
  const report = () =>
    at.service.client.request('reportMoney', callOf({ actor: merchant, path: { id: crowded.rid }, body }));
  const burst = Promise.allSettled(Array.from({ length: turnsPerSale }, () => [handOver(crowded), report()]).flat());
  try {
    await eventually(() => expect(waiting).toBeGreaterThanOrEqual(turnsPerSale));
    await handedOver(other);
    expect(waiting).toBe(turnsPerSale);
  } finally {
    free.resolve();
    await burst;
    locking.mockRestore();
  }
});

it('a request that fails gives its turn back, and one that gets no turn is refused', async () => {
  const fail = () => at.service.get(StaffOrders).inTurn('none', () => Promise.reject(new Error('failed')));
  for (let count = 0; count <= turnsPerSale; count++) await expect(fail()).rejects.toThrow('failed');
  const acquire = jest.spyOn(Semaphore.prototype, 'acquire').mockResolvedValueOnce(false);
  expect(await fail().finally(() => acquire.mockRestore())).toMatchObject({ code: 'OVERLOADED' });
});

describe('an order that is paid at pickup', () => {
  const pickupSale = (changes: Partial<SaleDocument> = {}, quota = 10) =>
    at.sale({ collectByMs: Date.now() + 48 * hourMs, ...changes }, quota);

  /** A sale with an item for each price. */
  function saleOf(prices: readonly number[]): Promise<SaleDocument> {
    const saleId = randomUUID().slice(0, 8);
    const goods = {
      title: 'Mug',
      imageUrl: null,
      kind: 'goods',
      listPrice: null,
      quota: 10,
      perAccount: null,
    } as const;
    const items = prices.map((cents, index) => ({
      ...goods,
      itemId: itemId(saleId, index + 1),
      skuId: `${saleId}-${index}`,
      price: cents,
    }));
    return pickupSale({ saleId, items });
  }
  const oneOfEach = ({ items }: SaleDocument) => items.map((item) => ({ itemId: item.itemId, quantity: 1 }));

  it('is kept until the date of the sale, and cannot be paid online', async () => {
    const sale = await pickupSale();
    const placed = await at.order(sale);
    expect((await at.row(placed)).payBy?.getTime()).toBe(sale.collectByMs);
    expect(await at.startPayment(placed)).toMatchObject({ code: 'INVALID_TRANSITION', extra: { state: 'ORDERED' } });
  });

  it('is paid and fulfilled in one step, also if the response is lost', async () => {
    const sale = await pickupSale();
    const placed = await at.order(sale);
    const responses = await Promise.all([handedOver(placed), handedOver(placed)]);
    expect(responses[0]).toEqual(responses[1]);
    expect(await at.entries(placed)).toEqual(['HOLD', 'SELL']);
    const { orders } = await at.service.client.request('describe-orders', { rids: [placed.rid], actor: null });
    expect(orders[0]).toMatchObject({
      state: 'FULFILLED',
      payments: [{ provider: 'outside', state: 'CAPTURED', reference: 'pickup' }],
      refunds: [],
    });
  });

  it('is handed over if its time ends between a request that broke off and its repetition', async () => {
    const placed = await at.order(await pickupSale());
    const handling = jest.spyOn(at.service.get(PaymentWebhookHandler), 'handleResponse');
    handling.mockRejectedValueOnce(new Error('the service ends here'));
    await expect(handOver(placed, { reference: 'till-1' })).rejects.toMatchObject({ code: 'FAILED' });
    handling.mockRestore();
    await at.database.transaction((tx) => at.startClosing(tx, placed));

    expect(await handOver(placed, { reference: 'till-1' })).toMatchObject({ value: { state: 'FULFILLED' } });
    expect(await at.entries(placed)).toEqual(['HOLD', 'SELL']);
  });

  it('is refused while it closes, if its goods have not left', async () => {
    const placed = await at.orderIn('CLOSING', { sale: await pickupSale() });
    expect(await handOver(placed)).toMatchObject({ code: 'INVALID_TRANSITION' });
  });

  it('is given to one of two tills. The other learns when, and its receipt is not recorded', async () => {
    const placed = await at.order(await pickupSale());
    const tills = () => Promise.all(['till-1', 'till-2'].map((reference) => handOver(placed, { reference })));
    const responses = await tills();
    const handedOverAt = responses.find((response) => response.ok)?.value.handedOverAt;
    expect(responses.filter(({ ok }) => !ok)).toMatchObject([{ extra: { state: 'FULFILLED', handedOverAt } }]);
    expect(await tills()).toEqual(responses);
    expect(await at.database.query('SELECT FROM payment WHERE rid = $1', [placed.rid])).toHaveLength(1);
  });

  it('is not handed over after its sale was withdrawn, but stays paid if its goods left just before', async () => {
    const sale = await pickupSale();
    const late = await at.order(sale);
    const early = await at.order(sale);
    const move = { rid: early.rid, kind: 'out', cause: 'receipt', causeId: 'till-1' } as const;
    await at.database.transaction((tx) => addMoves(tx, sale.saleId, [{ ...move, items: early.reservation.items }]));
    await at.database.query(`UPDATE sale SET state = 'WITHDRAWN', withdrawal_done = true WHERE sale_id = $1`, [
      sale.saleId,
    ]);
    expect(await handOver(late)).toMatchObject({ code: 'INVALID_TRANSITION', extra: { state: 'RELEASED' } });
    await handedOver(early, { reference: 'till-1' });
    expect([await at.state(late), await at.state(early)]).toEqual(['PENDING', 'FULFILLED']);
  });

  it('ends if it is free and nobody collects it', async () => {
    const sale = await saleOf([0]);
    const left = await orderOf(sale, oneOfEach(sale));
    const collected = await orderOf(sale, oneOfEach(sale));
    await handedOver(collected);
    await at.database.query('UPDATE orders SET pay_by = clock_timestamp() WHERE sale_id = $1', [sale.saleId]);
    await at.database.query('UPDATE sale SET collect_by_ms = 1 WHERE sale_id = $1', [sale.saleId]);
    await eventually(
      async () => expect(await seen(left)).toMatchObject({ state: 'RELEASED', cause: 'not-collected' }),
      20_000,
    );
    expect(await at.units(sale)).toEqual({ held: 0, sold: 1, free: 9 });
    expect(await errorsOf(sale)).toEqual([]);
  });

  it('keeps its reference and its response if only free units are left', async () => {
    const sale = await saleOf([price, 0]);
    const placed = await orderOf(sale, oneOfEach(sale));
    await at.service.client.request('set-reference', { actor: merchant, rid: placed.rid, reference: 'shop-17' });
    const missing = oneOfEach(sale).slice(0, 1);
    const response = await handedOver(placed, { missing });
    expect(await handedOver(placed, { missing })).toEqual(response);
    expect([await seen(placed), await seen({ ...placed, rid: response.orderId })]).toMatchObject([
      { cause: 'units-missing', replacedBy: response.orderId, lines: [{ dropped: 1 }, { dropped: 0 }] },
      { reference: 'shop-17', replaces: placed.rid, lines: [{ out: 1, owed: 0 }] },
    ]);
  });

  it('is replaced also if a count of the shelf has missed the units before', async () => {
    const sale = await pickupSale({}, 6);
    const { itemId: item, skuId } = sale.items[0]!;
    const three = [{ itemId: item, quantity: 3 }];
    const first = await orderOf(sale, three);
    await orderOf(sale, three);
    await at.service.client.request(
      'setInventory',
      callOf({ actor: merchant, path: { skuId }, query: { merchantId: 'm-1' }, body: { units: 4 } }),
    );
    await handedOver(first, { missing: [{ itemId: item, quantity: 1 }] });
    expect(
      await at.service.client.request('getInventory', callOf({ path: { skuId }, query: { merchantId: 'm-1' } })),
    ).toMatchObject({
      value: { onShelf: 2 },
    });
  });

  it('is sold again if nobody collects it. Later buyers have as long as others have to pay', async () => {
    const sale = await pickupSale({}, 1);
    const first = await at.order(sale);
    await at.database.query('UPDATE orders SET pay_by = clock_timestamp() WHERE rid = $1', [first.rid]);
    await at.database.query('UPDATE sale SET collect_by_ms = 1 WHERE sale_id = $1', [sale.saleId]);
    await eventually(async () => expect(await at.state(first)).toBe('CLOSED payment-timeout'));
    expect(await handOver(first)).toMatchObject({ code: 'INVALID_TRANSITION', extra: { state: 'RELEASED' } });
    const second = await at.order(sale);
    const { payBy, createdAt } = await at.row(second);
    expect(payBy!.getTime() - createdAt.getTime()).toBe(sale.paymentWindowMs);
    expect(await handedOver(second)).toMatchObject({ orderId: second.rid });
  });

  it('is replaced if some units are missing: the buyer pays for the others, and the missing ones are written off', async () => {
    const sale = await pickupSale({ limits: { perAccount: 3, perIp: null } });
    const item = sale.items[0]!.itemId;
    const placed = await orderOf(sale, [{ itemId: item, quantity: 3 }]);
    const missing = [{ itemId: item, quantity: 1 }];
    const response = await handedOver(placed, { missing });
    expect(response).toMatchObject({ state: 'FULFILLED', amount: { amount: 2 * price }, replaces: placed.rid });
    expect(await handedOver(placed, { missing })).toEqual(response);
    const shorter = { rid: response.orderId, accountId: placed.accountId };
    expect([await seen(placed), await seen(shorter)]).toMatchObject([
      { state: 'RELEASED', reason: 'out-of-inventory', replacedBy: shorter.rid },
      { state: 'FULFILLED', items: [{ quantity: 2 }], replaces: placed.rid },
    ]);
    expect([await at.entries(placed), await at.entries(shorter)]).toEqual([
      ['HOLD', 'BURN', 'RELEASE'],
      ['HOLD', 'SELL'],
    ]);
    expect(await at.units(sale)).toEqual({ held: 0, sold: 2, free: 7 });
    expect(await errorsOf(sale)).toEqual([]);
    // One message, so that no other buyer gets the units between the two orders.
    await eventually(() => {
      const messages = at.service.heard.flatMap(({ name, body }) =>
        name === 'sync-stock' && JSON.stringify(body).includes(shorter.rid) ? [body] : [],
      );
      expect(messages[0]).toMatchObject({
        rows: [
          { rid: shorter.rid, holds: true },
          { rid: placed.rid, holds: false },
        ],
        allotments: [{ itemId: item, allotment: 9 }],
      });
    });
  });

  it('stays as it is if the report of missing units is wrong', async () => {
    const sale = await pickupSale();
    const item = sale.items[0]!.itemId;
    const placed = await orderOf(sale, [{ itemId: item, quantity: 2 }]);
    const wrong: [string, ItemQuantity[]][] = [
      ['/missing/0', [{ itemId: 'unknown', quantity: 1 }]],
      ['/missing/0', [{ itemId: item, quantity: 3 }]],
      ['/missing', [{ itemId: item, quantity: 2 }]],
      [
        '/missing/1',
        [
          { itemId: item, quantity: 1 },
          { itemId: item, quantity: 1 },
        ],
      ],
    ];
    for (const [path, missing] of wrong)
      expect(await handOver(placed, { missing })).toMatchObject({ extra: { errors: [{ path }] } });
    expect(await at.state(placed)).toBe('PENDING');
    expect(await at.entries(placed)).toEqual(['HOLD']);
  });
});

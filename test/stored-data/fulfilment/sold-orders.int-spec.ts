import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { itemId, type Actor, type RequestOf, type OrderDocumentView, type SaleDocument } from '@floodgate/contracts';
import { Database, isoTime, Jobs } from '@floodgate/platform';
import { callOf, eventually, startService, type RunningService } from '@floodgate/platform/testing';
import { AppModule } from '../../../apps/fulfilment/src/app.module.js';
import { CompareOrdersJob } from '../../../apps/fulfilment/src/sold-orders/compare-orders.job.js';
import { recipientKeys } from '../../../apps/fulfilment/src/support/start-fulfilment.js';
import { RefundStore } from '../../../apps/order/src/payment/money-records/refund.store.js';
import { OrderHarness, type Placed } from '../../../apps/order/src/support/order-harness.js';

jest.setTimeout(60_000);

let orders: OrderHarness;
let fulfilment: RunningService;
let sale: SaleDocument;
/** The orders of the sale, the newest payment first. */
const placed = {} as Record<'mixed' | 'refunding' | 'refunded' | 'paid', Placed>;

const operator = { accountId: 'o', roles: ['operator'] };
const merchant = (accountId: string) => ({ accountId, roles: ['merchant'] });

type Filters = Partial<Omit<RequestOf<'listSoldOrders'>['query'], 'cursor'>> & {
  actor?: Actor;
  cursor?: string | null;
};

const list = async ({ actor = operator, ...filters }: Filters = {}) => {
  const response = await orders.service.client.request(
    'listSoldOrders',
    callOf({
      actor,
      query: { limit: 100, ...filters },
    }),
  );
  return response.ok ? response.value : response;
};
const idsOf = (found: Awaited<ReturnType<typeof list>>) =>
  'items' in found ? found.items.map(({ id }) => id) : found.detail;

/** An order of these items, which the buyer has paid through the provider. */
async function pay(items: readonly { itemId: string; quantity: number }[], accountId?: string): Promise<Placed> {
  const one = orders.reserved(sale, accountId);
  await orders.database.transaction((tx) =>
    orders.purchaseService.place(tx, sale.saleId, 0, [{ ...one.reservation, items: [...items] }]),
  );
  const { paymentId } = await orders.payment(one);
  orders.provider.settle(paymentId, 'captured');
  await orders.database.transaction(async (tx) => {
    await orders.purchaseService.markPaid(tx, sale.saleId, [one.rid]);
    await tx.query(`UPDATE payment SET state = 'CAPTURED', pays = true WHERE payment_id = $1`, [paymentId]);
  });
  return one;
}

const refund = async ({ rid }: Placed): Promise<void> => {
  const request = { actor: operator, rid, key: rid, reason: 'called', units: 'sell' } as const;
  expect(await orders.service.client.request('refund-order', request)).toMatchObject({ ok: true });
};

beforeAll(async () => {
  orders = await OrderHarness.start();
  fulfilment = await startService(
    ({ DATABASE_URL }) => AppModule.with({ DATABASE_URL, RECIPIENT_KEYS: recipientKeys }),
    undefined,
    orders.service.place,
  );
  const saleId = randomBytes(5).toString('hex');
  const item = { kind: 'goods', price: 250, listPrice: null, quota: 20, perAccount: null, imageUrl: null } as const;
  const items = ['First', 'Second'].map((title, at) => ({
    ...item,
    itemId: itemId(saleId, at + 1),
    skuId: `${title}-${saleId}`,
    title,
  }));
  sale = await orders.sale({ saleId, merchantId: 'm-7', title: 'Mugs', items });
  const [one, two] = sale.items.map((item) => item.itemId) as [string, string];
  placed.paid = await pay([{ itemId: one, quantity: 1 }], 'Ann@x.example');
  placed.refunded = await pay([{ itemId: one, quantity: 2 }]);
  placed.refunding = await pay([{ itemId: one, quantity: 1 }]);
  placed.mixed = await pay([
    { itemId: two, quantity: 1 },
    { itemId: one, quantity: 3 },
  ]);
  await orders.order(sale);
  await refund(placed.refunded);
  await eventually(async () => expect(await orders.state(placed.refunded)).toMatch(/^CLOSED/), 20_000);
  orders.provider.away = true;
  await refund(placed.refunding);
}, 120_000);
afterAll(async () => {
  await fulfilment?.stop();
  await orders?.stop();
});

const rids = () => [placed.mixed, placed.refunding, placed.refunded, placed.paid].map(({ rid }) => rid);

describe('the list of paid orders', () => {
  it('has every order that was ever paid, the newest payment first, with its whole document', async () => {
    await eventually(async () => expect(idsOf(await list({ saleId: sale.saleId }))).toEqual(rids()), 20_000);
    const { items } = (await list({ saleId: sale.saleId })) as { items: OrderDocumentView[] };
    expect(items[0]).toMatchObject({
      sale: { id: sale.saleId, title: 'Mugs', merchantId: 'm-7' },
      // The buyer's sequence.
      items: [
        { title: 'Second', quantity: 1 },
        { title: 'First', quantity: 3 },
      ],
      accountId: placed.mixed.accountId,
      version: 2,
      paidAt: expect.stringMatching(/Z$/),
      payments: [{ provider: 'sandbox', state: 'CAPTURED', amount: { amount: 1000, currency: 'GBP' } }],
      refunds: [],
    });
    expect(items[1]).toMatchObject({ state: 'PAID', refunding: true });
    expect(items[2]).toMatchObject({
      state: 'RELEASED',
      refunds: [{ amount: { amount: 500 }, items: null, madeAt: expect.any(String) }],
    });
  });

  it('has pages', async () => {
    const found: string[] = [];
    for (let cursor: string | null = null, at = 0; at === 0 || cursor; at++) {
      const page = (await list({ saleId: sale.saleId, limit: 1, cursor })) as {
        items: { id: string }[];
        nextCursor: string;
      };
      found.push(...page.items.map(({ id }) => id));
      cursor = page.nextCursor;
    }
    expect(found).toEqual(rids());
    expect(await list({ cursor: 'nonsense' })).toMatchObject({ code: 'INVALID_REQUEST' });
  });

  it('is filtered by each filter, and by all together', async () => {
    const [mixed, refunding, refunded, paid] = rids();
    const [one, two] = sale.items.map((item) => item.itemId) as [string, string];
    const paidAt = async ({ rid }: Placed) => (await orders.row({ rid })).paidAt!.getTime();
    const cases: [Filters, (string | undefined)[]][] = [
      [{}, [mixed, refunding, refunded, paid]],
      [{ state: 'PAID' }, [mixed, paid]],
      [{ state: 'REFUNDING' }, [refunding]],
      [{ state: 'RELEASED' }, [refunded]],
      [{ state: 'FULFILLED' }, []],
      [{ delivery: 'open', state: 'PAID' }, [mixed, paid]],
      [{ delivery: 'shipped' }, []],
      [{ itemId: two }, [mixed]],
      [{ itemId: one, saleId: sale.saleId, state: 'PAID' }, [mixed, paid]],
      [{ paidFrom: isoTime(await paidAt(placed.refunding)) }, [mixed, refunding]],
      [{ paidUntil: isoTime(await paidAt(placed.refunding)) }, [refunded, paid]],
      [{ actor: merchant('m-7') }, [mixed, refunding, refunded, paid]],
      [{ actor: merchant('m-8') }, []],
    ];
    // The refund has begun a moment ago.
    await eventually(async () => expect(idsOf(await list({ state: 'REFUNDING' }))).toEqual([refunding]));
    for (const [filters, expected] of cases) expect([filters, idsOf(await list(filters))]).toEqual([filters, expected]);
    for (const actor of [merchant('m-8'), { accountId: 'm-7', roles: ['buyer'] }])
      expect(await list({ actor, saleId: sale.saleId })).toMatchObject({ code: 'NOT_FOUND' });
  });

  it('is searched by the number of an order or payment, an account, and a reference, also a new one', async () => {
    const { rid } = placed.paid;
    const [payment] = await orders.database.query<{ id: string }>(
      'SELECT payment_id AS id FROM payment WHERE rid = $1',
      [rid],
    );
    const receipt = `rc1.${Buffer.from(JSON.stringify([rid, 'ann', '', 1, 1])).toString('base64url')}.x`;
    for (const search of [rid, payment!.id, 'Ann@x.example', 'Bo <bo@y.example>; Ann Lee <ann@x.example>', receipt])
      expect([search, idsOf(await list({ search }))]).toEqual([search, [rid]]);
    for (const reference of ['SHOP 1', 'SHOP 2']) {
      await orders.service.client.request('set-reference', { actor: merchant('m-7'), rid, reference });
      await eventually(async () => expect(idsOf(await list({ search: reference }))).toEqual([rid]));
    }
    expect(idsOf(await list({ search: 'SHOP 1' }))).toEqual([]);
    expect(idsOf(await list({ search: rid, actor: merchant('m-8') }))).toEqual([]);
    expect(idsOf(await list({ search: rid, state: 'RELEASED' }))).toEqual([]);
  });

  it('has the recipients, finds orders by them, and knows which orders of a sale lack one', async () => {
    const { rid } = placed.paid;
    const recipient = { name: 'Zoë Lund', phone: '+49 30 1234567', postalCode: '01067' };
    const { client, publisher } = orders.service;
    await client.request('set-recipient', { rid, recipient, isReplaceable: false });
    for (const search of ['lund', 'ZOE LUND', '030 123 45 67'])
      expect(await list({ search })).toMatchObject({ items: [{ id: rid, recipient }] });
    expect(idsOf(await list({ search: 'lund', actor: merchant('m-8') }))).toEqual([]);

    const { saleId } = sale;
    const missing = { saleId, state: 'PAID', recipient: 'missing' } as const;
    expect(idsOf(await list(missing))).toEqual([]);
    await publisher.publish('sale.changed', { saleId, version: 9, state: 'ARMED', recipient: 'address' });
    await eventually(async () => expect(idsOf(await list(missing))).toEqual([placed.mixed.rid]));
    expect(await list({ recipient: 'missing' })).toMatchObject({ code: 'INVALID_REQUEST' });
    expect(idsOf(await list({ state: 'PAID', delivery: 'open', recipient: 'missing' }))).toEqual([placed.mixed.rid]);
  });

  it('finds the orders whose refunds have failed, and says since when', async () => {
    const { rid } = placed.refunding;
    expect(idsOf(await list({ refund: 'failed' }))).toEqual([]);
    const refunds = orders.service.get(RefundStore);
    await eventually(async () => {
      const keys = await orders.database.query<{ paymentId: string; number: number }>(
        'SELECT payment_id AS "paymentId", number FROM refund WHERE rid = $1',
        [rid],
      );
      for (const key of keys) await refunds.leaveToStaff(key, 'the card is closed');
      expect(await list({ refund: 'failed', actor: merchant('m-7') })).toMatchObject({
        items: [{ id: rid, refunds: [{ failedAt: expect.any(String) }] }],
      });
    });
    expect(idsOf(await list({ refund: 'failed', actor: merchant('m-8') }))).toEqual([]);
    await orders.database.query('UPDATE refund SET failed_at = NULL, next_attempt_at = now() WHERE rid = $1', [rid]);
  });

  it('counts the units of each item', async () => {
    const request = { actor: merchant('m-7'), path: { id: sale.saleId } };
    const [one, two] = sale.items.map((item) => item.itemId);
    expect(await orders.service.client.request('countSoldItems', callOf(request))).toEqual({
      ok: true,
      value: {
        saleId: sale.saleId,
        items: [
          { itemId: one, sold: 4, open: 4, refunded: 3 },
          { itemId: two, sold: 1, open: 1, refunded: 0 },
        ],
      },
    });
  });
});

describe('rows that were changed by hand', () => {
  // A scheduled run could take the sale from the test's own run, and repair it or let it rest at any moment.
  beforeAll(() => fulfilment.get(Jobs).stop('compare-orders'));

  const copied = 'sale_id, merchant_no, version, paid_at, state, delivery, items, reference';
  it.each([
    ['deleted', 'DELETE FROM sold_order WHERE rid = $1'],
    ['changed', `UPDATE sold_order SET state = 'RELEASED', version = 99, items = '[]' WHERE rid = $1`],
    ['given to another merchant', 'UPDATE sold_order SET merchant_no = -1 WHERE rid = $1'],
    [
      'duplicated',
      `INSERT INTO sold_order (rid, ${copied}) SELECT rid || 'x', ${copied} FROM sold_order WHERE rid = $1`,
    ],
    ['all deleted', 'TRUNCATE sold_order'],
  ])('and are %s are repaired within a minute', async (_what, change) => {
    const database = fulfilment.get(Database);
    const compare = () => fulfilment.get(CompareOrdersJob).run(new AbortController().signal);
    const read = () =>
      database.query(`SELECT rid, ${copied} FROM sold_order WHERE sale_id = $1 ORDER BY rid`, [sale.saleId]);
    // Only orders that were paid ten seconds ago are compared.
    await eventually(async () => {
      const rows = await database.query(`SELECT FROM sold_order WHERE paid_at > now() - interval '11 seconds'`);
      expect(rows).toEqual([]);
    }, 20_000);
    await database.query(`UPDATE sold_sale SET compare_at = '-infinity'`);
    await compare();
    // On a busy machine the comparison takes so long that the sale would rest.
    await database.query(`UPDATE sold_sale SET rest_until = '-infinity'`);
    await database.query(
      `INSERT INTO parcel (rid, parcel) VALUES ($1, '{"state": "shipped"}') ON CONFLICT DO NOTHING`,
      [placed.paid.rid],
    );
    await database.query(`UPDATE sold_order SET delivery = 'shipped' WHERE rid = $1`, [placed.paid.rid]);
    const before = await read();
    expect(before).toHaveLength(4);
    await database.query(change, change.includes('$1') ? [placed.paid.rid] : []);
    expect(await read()).not.toEqual(before);
    const due = await database.query(
      `UPDATE sold_sale SET compare_at = now() WHERE sale_id = $1 AND compare_at < now() + interval '20 seconds' RETURNING 1`,
      [sale.saleId],
    );
    expect(due).toHaveLength(1);
    await eventually(async () => {
      await compare();
      expect(await read()).toEqual(before);
    });
  });
});

it('an order can have several parcels, and is delivered with the last one', async () => {
  const { rid } = placed.mixed;
  const { client } = orders.service;
  const move = async (step: 'packed' | 'shipped' | 'delivered' | 'undo', ...parcels: object[]) => {
    const request = { actor: merchant('m-7'), step, parcels: parcels.map((one) => ({ rid, ...one })) };
    const previewed = await client.request('move-parcels', { ...request, isPreview: true });
    const moved = await client.request('move-parcels', request);
    expect(previewed).toEqual(moved);
    return moved.ok ? moved.value.results.map(({ result }) => result) : moved;
  };
  const first = { trackingNumber: 'T1', carrier: 'DHL' };
  const second = { trackingNumber: 'T2', isFurther: true };
  expect(await move('shipped', first, second, second)).toEqual(['moved', 'moved', 'unchanged']);
  expect(await move('delivered', { trackingNumber: 'T2' })).toEqual(['moved']);
  const found = async (search: string) =>
    (await list({ search, saleId: sale.saleId })) as { items: OrderDocumentView[] };
  expect((await found('T2')).items).toMatchObject([
    {
      id: rid,
      parcel: { number: 1, state: 'shipped', trackingNumber: 'T1' },
      parcels: [
        { number: 1, carrier: 'DHL' },
        { number: 2, state: 'delivered' },
      ],
    },
  ]);
  expect(idsOf(await list({ delivery: 'shipped' }))).toContain(rid);

  // Each parcel on its way has a message. The one about the delivery comes with the last parcel.
  const reported = async (name: 'order.shipped' | 'order.delivered', expected: string[]) => {
    await fulfilment.get(Database).query('UPDATE parcel SET tell_at = now() WHERE tell_at IS NOT NULL');
    await eventually(() => {
      const events = fulfilment.heard.flatMap((one) => (one.name === name ? one.body.orders : []));
      expect(events.map(({ parcel }) => parcel.trackingNumber)).toEqual(expected);
    });
  };
  await reported('order.shipped', ['T1']);
  await reported('order.delivered', []);
  expect(await move('delivered', {})).toEqual(['moved']);
  await reported('order.delivered', ['T1']);
});

it('finds orders with a full, pending or partial refund, but not with a chargeback', async () => {
  const { saleId } = sale;
  const first = sale.items[0]!.itemId;
  orders.provider.away = false;
  const refundPart = async (part: object): Promise<string> => {
    const { rid } = await pay([{ itemId: first, quantity: 2 }]);
    const request = { actor: operator, rid, key: rid, reason: 'called', ...part };
    expect(await orders.service.client.request('refund-order', request)).toMatchObject({ ok: true });
    return rid;
  };
  const byAmount = await refundPart({ amount: { amount: 100, currency: sale.currency } });
  const byItem = await refundPart({ items: [{ itemId: first, quantity: 1 }], itemUnits: 'sell' });
  const whole = [placed.refunding.rid, placed.refunded.rid];
  const refunded = async (filters: Filters) => idsOf(await list({ refund: 'any', ...filters }));
  await eventually(async () => expect(await refunded({ saleId })).toEqual([byItem, byAmount, ...whole]), 20_000);
  expect(await refunded({ actor: merchant('m-7'), search: byAmount })).toEqual([byAmount]);
  expect(await refunded({ actor: merchant('m-8') })).toEqual([]);
  await orders.database.query('UPDATE refund SET is_chargeback = true WHERE rid = $1', [byAmount]);
  expect(await refunded({ saleId })).toEqual([byItem, ...whole]);
});

it('a purged sale leaves the list, and questions about it say so', async () => {
  const { saleId } = sale;
  await orders.database.query(`INSERT INTO sale_purge (sale_id, entries, head) VALUES ($1, 0, '')`, [saleId]);
  await orders.service.publisher.publish('sale.purged', { saleId, atMs: Date.now() });
  const gone = { code: 'NOT_FOUND', detail: 'The records of this sale were deleted.' };
  await eventually(async () => expect(await list({ saleId })).toMatchObject(gone));
  expect(idsOf(await list())).toEqual([]);
  const documents = await orders.service.client.request('describe-orders', {
    actor: operator,
    rids: [placed.paid.rid],
  });
  expect(documents).toEqual({ orders: [], purged: [placed.paid.rid] });
});

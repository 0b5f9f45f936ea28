import { randomUUID } from 'node:crypto';
import type { ItemQuantity, SaleDocument } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { PaymentWebhookHandler } from '../../payment/race/payment-webhook-handler.js';
import { FakePools } from '../../support/fake-pools.js';
import { OrderHarness, type Placed } from '../../support/order-harness.js';
import { payOrder, SaleExportHarness } from '../../support/sale-export-harness.js';

let harness: SaleExportHarness;
let at: OrderHarness;
beforeAll(async () => {
  harness = await SaleExportHarness.start();
  ({ at } = harness);
  await at.withSeckill(FakePools);
}, 60_000);
afterAll(() => harness.stop());

/** A sale of a thing (item 1) and a voucher (item 2), three units of each, with `codes` codes for the voucher. */
async function mixedSale(codes: number): Promise<SaleDocument> {
  const saleId = randomUUID().slice(0, 8);
  const item = (n: number, kind: 'goods' | 'voucher', price: number) => ({
    itemId: `${saleId}-${n}`,
    skuId: `${saleId}-${kind}`,
    title: kind,
    imageUrl: null,
    kind,
    price,
    listPrice: null,
    quota: 3,
    perAccount: 3,
  });
  const sale = await at.sale({
    saleId,
    items: [item(1, 'goods', 250), item(2, 'voucher', 100)],
    limits: { perAccount: 6, perIp: null },
  });
  await at.service.client.request('import-codes', {
    importId: randomUUID(),
    chunk: 0,
    actor: { accountId: 'm-1', roles: ['merchant'] },
    saleId,
    itemId: `${saleId}-2`,
    codes: Array.from({ length: codes }, (_, n) => `${saleId}-code-${n}`),
  });
  return sale;
}

/** Deletes all but `kept` of the codes, as a restore can do while orders are open. */
const loseCodes = ({ saleId }: SaleDocument, kept: number) =>
  at.database.query(
    'DELETE FROM code WHERE code_id IN (SELECT code_id FROM code JOIN code_pool USING (pool_id) WHERE sale_id = $1 OFFSET $2)',
    [saleId, kept],
  );

async function ordered(sale: SaleDocument, quantities: [things: number, vouchers: number], accountId?: string) {
  const placed = at.reserved(sale, accountId);
  placed.reservation.items = quantities.flatMap((quantity, index): ItemQuantity[] =>
    quantity > 0 ? [{ itemId: sale.items[index]!.itemId, quantity }] : [],
  );
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [placed.reservation]));
  expect(await at.state(placed)).toBe('PENDING');
  return placed;
}

async function bought(...order: Parameters<typeof ordered>) {
  const placed = await ordered(...order);
  await payOrder(at, placed);
  return placed;
}

const ends = (placed: Placed, state: string) =>
  eventually(async () => expect(await at.state(placed)).toBe(state), 20_000);

const units = async (sale: SaleDocument) =>
  Object.fromEntries(
    (
      await at.database.query<{ kind: string; free: number; sold: number; burned: number }>(
        `SELECT i.kind, l.allotment - l.held - l.sold - l.burned AS free, l.sold, l.burned FROM lane_item l
         JOIN sale_item i USING (sale_id, item_id) WHERE sale_id = $1`,
        [sale.saleId],
      )
    ).map(({ kind, ...counters }) => [kind, counters]),
  );

it('refunds an order without all of its codes, writes off only the units that have none, and sells the others again', async () => {
  const sale = await mixedSale(3);
  const buyer = randomUUID();
  const short = await ordered(sale, [1, 3], buyer);
  await loseCodes(sale, 2);
  await payOrder(at, short);
  await ends(short, 'CLOSED out-of-inventory');
  expect(await units(sale)).toEqual({
    goods: { free: 3, sold: 0, burned: 0 },
    voucher: { free: 2, sold: 0, burned: 1 },
  });
  // In one message, so that Redis never offers the unit that does not exist.
  await eventually(() =>
    expect(
      at.service.heard.flatMap((heard) =>
        heard.name === 'sync-stock' && heard.body.rows.some(({ rid, holds }) => rid === short.rid && !holds)
          ? [heard.body]
          : [],
      ),
    ).toMatchObject([{ allotments: [{ itemId: sale.items[1]!.itemId, version: 2, allotment: 2 }] }]),
  );
  expect(
    (await at.service.client.request('list-lanes', {})).lanes.find(({ saleId }) => saleId === sale.saleId),
  ).toMatchObject({
    items: [{ allotment: 3 }, { allotment: 2, allotmentVersion: 2 }],
  });
  // The buyer has nothing, so the limits of three vouchers and six units allow another order.
  await ends(await bought(sale, [3, 2], buyer), 'FULFILLED');
  const verdict = await harness.verify(await harness.exported(sale.saleId));
  expect(verdict).toEqual({
    code: 0,
    text: expect.stringContaining('3 units put in = 0 free + 0 held + 2 sold + 1 burned'),
  });
});

it('keeps one code for each unit that is for sale again, when several orders lack codes at once', async () => {
  const sale = await mixedSale(3);
  const [a, b] = await Promise.all([ordered(sale, [0, 2]), ordered(sale, [0, 1])]);
  await loseCodes(sale, 1);
  await Promise.all([payOrder(at, a), payOrder(at, b)]);
  const isOver = async (placed: Placed) => /^(FULFILLED|CLOSED)/.test(await at.state(placed));
  await eventually(async () => expect([await isOver(a), await isOver(b)]).toEqual([true, true]), 20_000);
  const { voucher } = await units(sale);
  expect(voucher!.free + voucher!.sold).toBe(1);
});

it('writes off the goods and vouchers of an order after a refund at the provider, and keeps selling the others', async () => {
  const sale = await mixedSale(4);
  const placed = await bought(sale, [1, 3]);
  await ends(placed, 'FULFILLED');
  const [payment] = await at.database.query<{ id: string }>('SELECT payment_id AS id FROM payment WHERE rid = $1', [
    placed.rid,
  ]);
  at.provider.settle(payment!.id, 'refunded');
  const found = await at.provider.read(payment!.id);
  expect(await at.service.get(PaymentWebhookHandler).handleResponse('sandbox', found!)).toBe('end-refunded');
  expect(await units(sale)).toEqual({
    goods: { free: 2, sold: 0, burned: 1 },
    voucher: { free: 0, sold: 0, burned: 3 },
  });
  expect(await harness.verify(await harness.exported(sale.saleId))).toMatchObject({ code: 0 });
});

it('marks an order that costs nothing as paid at once, issues its code, and exports a valid proof without a payment', async () => {
  const sale = await mixedSale(1);
  await at.database.query('UPDATE sale_item SET price = 0 WHERE sale_id = $1', [sale.saleId]);
  const placed = at.reserved(sale);
  const second = at.reserved(sale);
  for (const { reservation } of [placed, second]) reservation.items = [{ itemId: sale.items[1]!.itemId, quantity: 1 }];
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [placed.reservation]));
  await ends(placed, 'FULFILLED');
  // There is no second code.
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [second.reservation]));
  await ends(second, 'CLOSED out-of-inventory');
  expect((await at.entries(placed)).join(' ')).toBe('HOLD SELL');
  expect(await harness.verify(await harness.exported(sale.saleId))).toMatchObject({ code: 0 });
});

import type { SaleDocument } from '@floodgate/contracts';
import { Jobs } from '@floodgate/platform';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { lockRoundStock } from '../../queue/dispatch/round-stock.js';
import { itemOf, merchantOf, named, VoucherHarness } from '../../support/voucher-harness.js';
import { CheckInventory } from './check-inventory.js';

let vouchers: VoucherHarness;
beforeAll(async () => {
  vouchers = await VoucherHarness.start();
  // Once a closed sale's stock is freed, its codes are counted anyway.
  await vouchers.at.service.get(Jobs).stop('free-stock');
}, 60_000);
afterAll(() => vouchers.stop());

const refused = 'CLOSED out-of-inventory';

/** Places orders of these quantities in one batch, and returns their states. */
async function place(sale: SaleDocument, ...quantities: number[]): Promise<string[]> {
  const { at } = vouchers;
  const orders = quantities.map((quantity) => {
    const placed = at.reserved(sale);
    placed.reservation.items = [{ itemId: itemOf(sale), quantity }];
    return placed;
  });
  const reservations = orders.map(({ reservation }) => reservation);
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, reservations));
  return Promise.all(orders.map((order) => at.state(order)));
}

it('orders only as many vouchers as there are codes, and more once codes arrive', async () => {
  const sale = await vouchers.sale(named('first', 4));
  await vouchers.paid(sale);
  expect(await place(sale, 2, 2, 1, 1)).toEqual(['PENDING', refused, 'PENDING', refused]);
  await vouchers.import(sale, ['second']);
  expect(await place(sale, 1, 1)).toEqual(['PENDING', refused]);
});

it("doesn't sell a unit whose code was removed after the close", async () => {
  const sale = await vouchers.sale(named('all', 10));
  expect(await place(sale, 1)).toEqual(['PENDING']);
  await vouchers.close(sale);
  const removal = { actor: merchantOf(sale), saleId: sale.saleId, itemId: itemOf(sale), part: 0 };
  expect(await vouchers.at.service.client.request('remove-codes', removal)).toMatchObject({ removed: 9 });
  expect(await place(sale, 1)).toEqual([refused]);
});

it('lets a queue allocate only the units that have a code', async () => {
  const sale = await vouchers.sale(named('few', 3));
  await place(sale, 1);
  const { database, service } = vouchers.at;
  const wanted = [{ items: [{ itemId: itemOf(sale), quantity: 1 }] }];
  const round = await database.transaction((tx) => lockRoundStock(tx, sale, service.get(CheckInventory), wanted));
  expect(round!.free.get(itemOf(sale))).toBe(2);
});

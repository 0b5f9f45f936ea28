import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { ReservationController } from './reservation.controller.js';

let at: PurchaseFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

it("a buyer's reservations come with what each limit still allows this buyer", async () => {
  const size = { product: 'Runner', productLimit: 2 };
  const saleId = await at.sale({ items: [size, size, {}], more: { limits: { perAccount: 5, perIp: null } } });
  const wants = (accountId: string, ...items: number[]) =>
    at.reservation(saleId, { accountId, items: items.map((item) => ({ itemId: `${saleId}-${item}`, quantity: 1 })) });
  async function leftOfAda(): Promise<unknown> {
    const page = await at
      .get(ReservationController)
      .listReservations({ accountId: 'ada', saleId, limit: 20, cursor: null });
    return page.ok && page.value.limitsLeft?.filter(({ scope }) => scope !== 'item');
  }
  const batch = [wants('ada', 1, 3), wants('ada', 2), wants('bob', 1)];
  await at.place(saleId, batch);
  expect(await leftOfAda()).toEqual([
    { scope: 'product', itemId: `${saleId}-1`, left: 0 },
    { scope: 'sale', left: 2 },
  ]);
  await at.close(saleId, [batch[0]!.rid]);
  expect(await leftOfAda()).toEqual([
    { scope: 'product', itemId: `${saleId}-2`, left: 1 },
    { scope: 'sale', left: 4 },
  ]);
});

it('buyers who ask at the same moment each get their own reservations and limits', async () => {
  const saleId = await at.sale({ items: [{}], more: { limits: { perAccount: 5, perIp: null } } });
  const items = [{ itemId: `${saleId}-1`, quantity: 1 }];
  const batch = ['cleo', 'dan', 'dan'].map((accountId) => at.reservation(saleId, { accountId, items }));
  await at.place(saleId, batch);
  const pages = await Promise.all(
    ['dan', 'eve', 'cleo'].map((accountId) =>
      at.get(ReservationController).listReservations({ accountId, saleId, limit: 1, cursor: null }),
    ),
  );
  const left = (units: number): unknown => expect.arrayContaining([{ scope: 'sale', left: units }]);
  expect(pages).toMatchObject([
    { value: { items: [{}], nextCursor: expect.any(String), limitsLeft: left(3) } },
    { value: { items: [] } },
    { value: { items: [{ id: batch[0]!.rid }], nextCursor: null, limitsLeft: left(4) } },
  ]);
});

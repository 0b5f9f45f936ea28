import { rowsRead } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { PurchaseFixture } from '../../../support/purchase-fixture.js';
import type { Partner } from '../account/partner.store.js';
import type { OrderCall } from '../dialect/dialect.js';
import { OfferStore } from './offer.store.js';
import type { SaleAudiences } from './sale-audiences.js';

let at: PurchaseFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

async function dailyDeal(): Promise<string> {
  const saleId = await at.sale({ items: [{ skuId: 'dinner' }] });
  await at.database.query(
    `WITH armed AS (UPDATE sale SET armed = true, has_audience = false WHERE sale_id = $1)
     UPDATE sale_item SET kind = 'voucher' WHERE sale_id = $1`,
    [saleId],
  );
  return saleId;
}

const end = (saleId: string, atMs: number) =>
  at.database.query(
    `WITH ended AS (UPDATE sale SET closes_at_ms = $2, stock_freed = true, is_totalled = true WHERE sale_id = $1)
     UPDATE sale_item SET is_totalled = true WHERE sale_id = $1`,
    [saleId, atMs],
  );

it("finds an open sale without reading the SKU's past ones, and otherwise the one that ended last", async () => {
  const offers = new OfferStore(at.database, {} as SaleAudiences);
  const partner = { name: 'deals', merchantId: 'merchant', skuIds: ['dinner'] } as Partner;
  const order = { orderId: '1', skuId: 'dinner', quantity: 1, buyer: null } as OrderCall;
  const found = async () => (await offers.placeOf(partner, order))?.place.saleId;
  for (let day = 1; day <= 30; day++) await end(await dailyDeal(), day);
  const today = await dailyDeal();
  await at.database.query('VACUUM ANALYZE sale, sale_item');

  const read = await rowsRead(at.database, async () => expect(await found()).toBe(today));
  expect(read.get('sale_item')).toBeLessThan(10);

  await end(today, 31);
  expect(await found()).toBe(today);
});

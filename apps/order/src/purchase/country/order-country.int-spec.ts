import { randomUUID } from 'node:crypto';
import { itemId, type Actor, type SaleDocument, type TaxRow } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { PersonStore } from '../../records/person/person.store.js';
import { accepted } from '../../support/accepted.js';
import { currency, OrderHarness, type Placed } from '../../support/order-harness.js';
import { payOrder } from '../../support/sale-export-harness.js';
import { addMoves } from '../order/order-lines.store.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start();
}, 60_000);
afterAll(() => at.stop());

const actor: Actor = { accountId: 'o-1', roles: ['operator'] };
const money = (amount: number) => ({ amount, currency });

/** A mug at 19 % and a book at 7 %, with a fee of 600. Austria has 20 % instead of 19 %. */
function mugsAndNovels(): Promise<SaleDocument> {
  const saleId = randomUUID().slice(0, 8);
  const items = [
    { title: 'Mug', price: 1_000, taxRate: 19 },
    { title: 'Book', price: 2_000, taxRate: 7 },
  ].map((item, index) => ({
    ...item,
    itemId: itemId(saleId, index + 1),
    skuId: `${item.title}-${saleId}`,
    kind: 'goods' as const,
    imageUrl: null,
    listPrice: null,
    quota: 10,
    perAccount: null,
  }));
  const countryTaxRates = [{ country: 'AT', insteadOf: 19, taxRate: 20 }];
  return at.sale({ saleId, items, shipping: { fee: money(600), freeFrom: null, countries: null, countryTaxRates } });
}

const setCountry = ({ rid }: Placed, country: string | null) =>
  at.service.client.request('set-order-country', { rid, country });

/** A paid order of one mug and one book. It gets its country before it exists. */
async function paid(sale: SaleDocument, country?: string): Promise<Placed> {
  const placed = at.reserved(sale);
  placed.reservation.items = sale.items.map((item) => ({ itemId: item.itemId, quantity: 1 }));
  if (country) await setCountry(placed, country);
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [placed.reservation]));
  await payOrder(at, placed);
  return placed;
}

const documentOf = async ({ rid }: Placed) =>
  (await at.service.client.request('describe-orders', { rids: [rid], actor: null })).orders[0]!;
const grossOf = (rows: readonly TaxRow[] = []): string =>
  rows.map(({ country = '', rate, charged }) => `${country}${rate}: ${charged.gross}`).join(', ');
const taxOf = async (placed: Placed): Promise<string> => grossOf((await documentOf(placed)).tax);
const heard = (name: string, { rid }: Placed): string =>
  JSON.stringify(at.service.heard.filter((one) => one.name === name && JSON.stringify(one.body).includes(rid)));

describe('the tax of an order', () => {
  it('follows a country that was given while it was queued, in its items, its message and the report', async () => {
    const sale = await mugsAndNovels();
    const austrian = await paid(sale, 'AT');
    await paid(sale, 'DE');
    expect(await taxOf(austrian)).toBe('7: 2400, AT20: 1200');
    expect((await documentOf(austrian)).items.map(({ taxRate }) => taxRate)).toEqual([20, 7]);
    await eventually(() => expect(heard('order.paid', austrian)).toContain('"country":"AT"'));
    const report = accepted(await at.service.client.request('get-sale-report', { actor, saleId: sale.saleId }));
    expect(grossOf(report.tax)).toBe('19: 1200, 7: 4800, AT20: 1200');
  });

  it('follows a country that is given or removed after the payment', async () => {
    const placed = await paid(await mugsAndNovels());
    expect(await taxOf(placed)).toBe('19: 1200, 7: 2400');
    await setCountry(placed, 'AT');
    expect(await taxOf(placed)).toBe('7: 2400, AT20: 1200');
    await setCountry(placed, null);
    expect(await taxOf(placed)).toBe('19: 1200, 7: 2400');
  });

  it('stays the same when its buyer is erased', async () => {
    const placed = await paid(await mugsAndNovels(), 'AT');
    // An erasure waits for the end of the sale, and for a minute after the order's last change.
    await at.database.query(`UPDATE sale SET state = 'ENDED' WHERE sale_id = '${placed.saleId}';
      ALTER TABLE orders DISABLE TRIGGER orders_transition;
      UPDATE orders SET updated_at = updated_at - interval '2 minutes' WHERE rid = '${placed.rid}';
      ALTER TABLE orders ENABLE TRIGGER orders_transition`);
    const persons = at.service.get(PersonStore);
    const buyer = await persons.find(placed.reservation.accountId);
    await persons.awaitOutbox(buyer);
    expect(JSON.stringify(await persons.erase(buyer, 'person-1'))).toContain('order_country');
    expect([(await documentOf(placed)).accountId, await taxOf(placed)]).toEqual(['person-1', '7: 2400, AT20: 1200']);
  });

  it('has no rate for the fee in a sale that was armed by an earlier release', async () => {
    const sale = await mugsAndNovels();
    await at.database.query('UPDATE sale SET charges_follow_goods = false WHERE sale_id = $1', [sale.saleId]);
    expect(await taxOf(await paid(sale))).toBe('19: 1000, 7: 2000, null: 600');
  });
});

describe('the cancellation of a paid order without an address', () => {
  const cancel = ({ rid, reservation }: Placed, key: string = randomUUID(), accountId = reservation.accountId) =>
    at.service.client.request('cancel-paid-order', { rid, accountId, key });

  it('returns all money once, and frees the units', async () => {
    const placed = await paid(await mugsAndNovels());
    const responses = await Promise.all([cancel(placed, 'same'), cancel(placed, 'same'), cancel(placed)]);
    expect(responses.filter((one) => accepted(one).replayed)).toHaveLength(1);
    await eventually(async () => expect(await at.state(placed)).toBe('CLOSED cancelled-by-buyer'), 20_000);
    expect(await documentOf(placed)).toMatchObject({
      cause: 'cancelled-by-buyer',
      refunds: [{ amount: money(3_600) }],
    });
    expect(await at.units(placed)).toEqual({ held: 0, sold: 0, free: 10 });
  });

  it('is refused for another account, and after a part of it has left', async () => {
    const placed = await paid(await mugsAndNovels());
    expect(await cancel(placed, 'key', 'stranger')).toMatchObject({ code: 'NOT_FOUND' });
    const items = placed.reservation.items.slice(0, 1);
    await at.database.transaction((tx) =>
      addMoves(tx, placed.saleId, [{ rid: placed.rid, kind: 'out', cause: 'parcel', causeId: '1', items }]),
    );
    expect(await cancel(placed)).toMatchObject({ code: 'INVALID_TRANSITION', extra: { state: 'PAID' } });
  });
});

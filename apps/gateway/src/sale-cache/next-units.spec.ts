import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import type { LaneUpdate, SaleDocument } from '@floodgate/contracts';
import { callOperation } from '../testing/contract.js';
import { aSale, hour } from '../testing/gateway-fixture.js';
import { codeOf, ReservationFixture } from '../testing/reservation-fixture.js';

let test: ReservationFixture;
beforeAll(async () => {
  test = await ReservationFixture.start();
});
afterAll(() => test.gateway.close());

let serial = 0;
let sale: SaleDocument;
/** The first item has 4 units from the opening, and more come in half an hour and in an hour. The second one has no waves. */
beforeEach(() => {
  const saleId = `Waves${++serial}`;
  const plain = aSale({ saleId, closesAtMs: Date.now() + 9 * hour });
  const waves = [0, 1.5, 2].map((hours) => ({ afterMs: hours * hour, units: hours === 0 ? 4 : 3 }));
  sale = { ...plain, items: [{ ...plain.items[0]!, waves }, plain.items[1]!] };
});

const empty = (): Partial<LaneUpdate> => ({ items: sale.items.map(({ itemId }) => [itemId, 0, 0]) });
const at = (hours: number): string => new Date(sale.opensAtMs + hours * hour).toISOString();
const get = async (operation: string, saleId = sale.saleId) =>
  (await callOperation(test.gateway.app, operation, { path: { saleId } })).json;
const nextOf = async () =>
  (await get('getSaleStock')).items.map(({ nextUnitsAt }: { nextUnitsAt?: string }) => nextUnitsAt);
const waveCame = (stockVersion: number, ...wavesAddedAtMs: number[]) =>
  test.gateway.catalogue.stockChanged({
    saleId: sale.saleId,
    items: [{ itemId: sale.items[0]!.itemId, quota: 10, stockVersion, wavesAddedAtMs }],
  });

describe('while a wave is to come', () => {
  it('the stock, the sale, the line and a refusal name its time', async () => {
    test.publish(sale, empty());
    expect(await nextOf()).toEqual([at(1.5), undefined]);
    expect((await get('getSale')).items[0]).toMatchObject({ soldOut: true, nextUnitsAt: at(1.5) });
    const refused = await test.reserve(sale);
    expect(codeOf(refused)).toEqual([409, 'SOLD_OUT']);
    expect(refused.json).toMatchObject({ mayReturn: true, nextUnitsAt: at(1.5) });
  });

  it('the next one follows a few seconds after it was added, when its units have arrived', async () => {
    test.publish(sale, empty());
    waveCame(1, Date.now());
    expect(await nextOf()).toEqual([at(1.5), undefined]);
    waveCame(2, Date.now() - 4_000);
    expect(await nextOf()).toEqual([at(2), undefined]);
    waveCame(3, Date.now() - 4_000, Date.now() - 4_000);
    expect(await nextOf()).toEqual([undefined, undefined]);
    expect((await test.reserve(sale)).json).toMatchObject({ code: 'SOLD_OUT', mayReturn: false });
  });

  it('its time moves with the opening', async () => {
    test.publish(sale, empty());
    const before = at(1.5);
    test.gateway.catalogue.changed({
      saleId: sale.saleId,
      version: 9,
      state: 'ARMED',
      opensAtMs: sale.opensAtMs + hour / 4,
    });
    expect(await nextOf()).toEqual([new Date(Date.parse(before) + hour / 4).toISOString(), undefined]);
  });
});

describe('while the leftovers of an earlier session are on their way', () => {
  const session = (): SaleDocument => ({ ...aSale({ saleId: sale.saleId }), leftoversFrom: 'Earlier' });
  const awaiting = (available: number): Partial<LaneUpdate> => ({
    items: [
      [sale.items[0]!.itemId, available, 0, sale.opensAtMs],
      [sale.items[1]!.itemId, 0, 0],
    ],
  });

  it('only their items name the time, until they have come', async () => {
    sale = session();
    test.publish(sale, awaiting(0));
    expect(await nextOf()).toEqual([at(0), undefined]);
    expect((await test.reserve(sale)).json).toMatchObject({ code: 'SOLD_OUT', mayReturn: true, nextUnitsAt: at(0) });
    test.publish(sale, empty());
    expect((await test.reserve(sale)).json).toMatchObject({ code: 'SOLD_OUT', mayReturn: false });
  });

  it("Redis's own refusal isn't final either", async () => {
    sale = session();
    test.publish(sale, awaiting(1));
    test.decide({ word: 'sold-out', itemId: sale.items[0]!.itemId, remaining: 0, mayReturn: false });
    expect((await test.reserve(sale)).json).toMatchObject({ code: 'SOLD_OUT', mayReturn: true, nextUnitsAt: at(0) });
  });
});

it('before the sale is in Redis, only the units of the opening are left', async () => {
  test.publish({ ...sale, state: 'APPROVED', opensAtMs: Date.now() + hour }, null);
  expect((await get('getSaleStock')).items.map(({ remaining }: { remaining: number }) => remaining)).toEqual([4, 5]);
});

it('a sale that is over releases nothing more', async () => {
  test.publish({ ...sale, state: 'ENDED' }, empty());
  expect(await nextOf()).toEqual([undefined, undefined]);
  expect((await test.reserve(sale)).json).toMatchObject({ code: 'SALE_ENDED' });
});

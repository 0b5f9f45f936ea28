import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { fewAtOnce } from '@floodgate/platform/testing';
import { ReportStore } from '../../records/report/report.store.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { TransferRecorder, type Transfer } from './transfer-recorder.js';

let at: PurchaseFixture;
let transfers: TransferRecorder;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  transfers = at.get(TransferRecorder);
});
afterAll(() => at.drop());

const transferOf = (sale: string, quantity: number): Transfer => {
  const { rid, number, reservedAtMs } = at.reservation(sale);
  return { rid, itemId: `${sale}-1`, quantity, number, reservedAtMs, toLane: 1 };
};
const record = (sale: string, transfer: Transfer) => at.tx((tx) => transfers.record(tx, sale, 0, transfer));
const allotments = async (sale: string) =>
  (
    await at.database.query<{ allotment: number }>('SELECT allotment FROM lane_item WHERE sale_id = $1 ORDER BY lane', [
      sale,
    ])
  ).map(({ allotment }) => allotment);

describe('a transfer between two lanes', () => {
  it('moves the units once, with entries of the same id in both lanes', async () => {
    const sale = await at.sale({ lanes: 2 });
    const transfer = transferOf(sale, 3);
    expect([await record(sale, transfer), await record(sale, transfer)]).toEqual(['BOOKED', 'BOOKED']);
    expect(await at.entries(sale, transfer.rid)).toEqual(['STOCK_OUT 3', 'STOCK_IN 3']);
    expect(await allotments(sale)).toEqual([2, 8]);
    const messages = await at.messages('sync-stock', sale);
    expect(messages).toEqual([messages[0], messages[0]]);
    expect(messages[0]).toMatchObject({
      lane: 0,
      rows: [{ rid: transfer.rid, holds: false, settled: true }],
      allotments: [{ allotment: 2, version: 2 }],
      given: { lane: 1, allotment: { allotment: 8, version: 2 } },
    });
  });

  it('is rejected if Postgres does not have the units free, so that no order loses its units', async () => {
    const sale = await at.sale({ lanes: 2 });
    await at.place(sale, [at.reservation(sale, { quantity: 3 })]);
    const transfer = transferOf(sale, 3);
    expect([await record(sale, transfer), await record(sale, transfer)]).toEqual(['REJECTED', 'REJECTED']);
    expect([await at.entries(sale, transfer.rid), await allotments(sale)]).toEqual([[], [5, 5]]);
    expect((await at.messages('sync-stock', sale)).at(-1)).toMatchObject({
      lane: 0,
      rows: [{ rid: transfer.rid, holds: false }],
      allotments: [{ allotment: 5 }],
    });
  });

  it('does not mark the sale as sold out before its last unit is held in any lane', async () => {
    const sale = await at.sale({ items: [{ quota: 4 }], lanes: 2 });
    const soldOutAt = async () => (await new ReportStore(at.database).read(sale, 'GBP')).soldOutAt;
    await at.place(sale, [at.reservation(sale, { quantity: 2 })]);
    expect(await soldOutAt()).toBeNull();
    await at.tx((tx) => transfers.record(tx, sale, 1, { ...transferOf(sale, 2), toLane: 0 }));
    expect(await soldOutAt()).toBeNull();
    await at.place(sale, [at.reservation(sale, { quantity: 2 })]);
    expect(await soldOutAt()).not.toBeNull();
  });

  it('does not deadlock with a transfer in the other direction', async () => {
    const sale = await at.sale({ items: [{ quota: 200 }], lanes: 2 });
    await fewAtOnce(Array.from({ length: 40 }), (_, n) =>
      at.tx((tx) => transfers.record(tx, sale, n % 2, { ...transferOf(sale, 1), toLane: 1 - (n % 2) })),
    );
    expect(await allotments(sale)).toEqual([100, 100]);
  });
});

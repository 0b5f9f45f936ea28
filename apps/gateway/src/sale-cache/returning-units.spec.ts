import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { LaneUpdate, SaleDocument } from '@floodgate/contracts';
import { callOperation } from '../testing/contract.js';
import { aSale } from '../testing/gateway-fixture.js';
import { ReservationFixture } from '../testing/reservation-fixture.js';

let test: ReservationFixture;
beforeAll(async () => {
  test = await ReservationFixture.start();
});
afterAll(() => test.gateway.close());

const minute = 60_000;
let serial = 0;

/** Each sale gives 15 minutes to pay, and closes in four. */
it.each<[string, number, Partial<SaleDocument>, number[], boolean]>([
  ['a sale that is shorter than the time to pay', 1, { firstCome: true }, [2], false],
  ['a long sale whose units were only just ordered', 60, { firstCome: true }, [0, 2], false],
  ['a long sale that has had unpaid orders all along', 60, { firstCome: true }, [3, 2], true],
  ['a short sale whose waitlist goes on', 1, { winnersWindowSeconds: 3_600 }, [0, 2], true],
])(
  'unpaid units are promised only if they can return in time: %s',
  async (_, openMinutes, terms, counts, mayReturn) => {
    const times = { opensAtMs: Date.now() - openMinutes * minute, closesAtMs: Date.now() + 4 * minute };
    const sale = aSale({ saleId: `Returning${++serial}`, ...times, paymentWindowMs: 15 * minute, ...terms });
    for (const unpaid of counts) {
      const items: LaneUpdate['items'] = sale.items.map(({ itemId }) => [itemId, 0, unpaid]);
      test.publish(sale, { items });
    }
    const stock = await callOperation(test.gateway.app, 'getSaleStock', { path: { saleId: sale.saleId } });
    const { unpaid, dueAfterClose = false } = stock.json.items[0];
    expect([unpaid, dueAfterClose]).toEqual([2, !mayReturn]);
    expect((await test.reserve(sale)).json).toMatchObject({ code: 'SOLD_OUT', mayReturn });
  },
);

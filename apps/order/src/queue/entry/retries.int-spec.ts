import { setLogLevel } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { SaleTurns } from '../../purchase/gate/sale-turns.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { itemsOf, QueueFixture } from '../../support/queue-fixture.js';
import { findEntries } from '../state/entry-sql.js';
import { lockQueue } from '../state/queue-row.js';
import { QueueStore } from '../state/queue.store.js';
import { PutEntries } from './put-entries.js';

let at: PurchaseFixture;
beforeAll(async () => {
  setLogLevel('error');
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

/** A sold-out sale in which Ann waits for the first of two items. Requests that are made together form one batch. */
async function waitingBuyer() {
  const saleId = await at.sale({ items: [{ quota: 0 }, { quota: 0 }], more: { opensAtMs: 0 } });
  const sale = await new QueueFixture(at).sale(saleId);
  const entries = new PutEntries(at.database, at.get(QueueStore), new SaleTurns(at.database));
  const request = { accountId: 'ann', ipHash: '', allowPartial: false, isVerified: true };
  const put = (cart: number[]) => entries.put(sale, { ...request, items: itemsOf(saleId, cart) });
  await put([1]);
  return { sale, put };
}

it("answers a retry while someone else holds the queue's lock", async () => {
  const { sale, put } = await waitingBuyer();
  const answered = jest.fn();
  await at.tx(async (tx) => {
    await lockQueue(tx, sale.saleId);
    void put([1]).then(answered, answered);
    // Postgres would soon end this idle transaction, and so release the lock.
    await eventually(() => expect(answered).toHaveBeenCalled(), 5_000);
  });
  expect(answered.mock.lastCall).toMatchObject([{ ok: true, value: { rank: 1, items: itemsOf(sale.saleId, [1]) } }]);
});

it('stores the last request of a buyer who changes her entry and changes it back in one batch', async () => {
  const { sale, put } = await waitingBuyer();
  const results = await Promise.all([put([0, 1]), put([1])]);
  expect(results).toMatchObject([{ ok: true }, { ok: true }]);
  expect(await findEntries(at.database, sale, ['ann'])).toMatchObject([{ rank: 1, items: itemsOf(sale.saleId, [1]) }]);
});

import { setLogLevel } from '@floodgate/platform';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { QueueFixture } from '../../support/queue-fixture.js';
import { QueueSales } from '../state/queue-sales.js';
import { listWaitingEntries } from './waiting-entries.js';

let at: PurchaseFixture;
beforeAll(async () => {
  setLogLevel('error');
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

it("lists only the buyer's own entries that are still waiting, newest first", async () => {
  const queue = new QueueFixture(at);
  const ann = 'Ann+drop@shop.example';
  const join = async (accountId: string, quota = 0): Promise<string> => {
    const sale = await at.sale({ items: [{ quota }] });
    await queue.put(sale, accountId);
    return sale;
  };
  const older = await join(ann);
  const newer = await join('ann@shop.example');
  await join('bob');
  await queue.leave(await join(ann), ann);
  await queue.settle(await join(ann, 1));
  await queue.change(await join(ann), { state: 'ENDED' });
  const listed = await listWaitingEntries(at.database, at.get(QueueSales), ann);
  expect(listed.map(({ saleId }) => saleId)).toEqual([newer, older]);
});

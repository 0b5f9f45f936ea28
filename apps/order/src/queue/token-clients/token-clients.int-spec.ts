import { setLogLevel } from '@floodgate/platform';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { itemsOf, QueueFixture } from '../../support/queue-fixture.js';

let at: PurchaseFixture;
let queue: QueueFixture;
beforeAll(async () => {
  setLogLevel('error');
  at = await PurchaseFixture.start();
  queue = new QueueFixture(at);
});
afterAll(() => at.drop());

/** An open sale in which these people have joined with entry tokens. Their time to answer lasts until `endCalls`. */
async function lineOf(people: string[], quota: number): Promise<string> {
  const sale = await at.sale({ items: [{ quota }], perAccount: 1 });
  for (const person of people) await queue.join(sale, person);
  await queue.settle(sale);
  await at.database.query(`UPDATE queue SET calls = jsonb_set(calls, '{open,0,1}', '4e12') WHERE sale_id = $1`, [sale]);
  return sale;
}

const wordOf = async (sale: string, buyer: string) => (await queue.attempt(sale, buyer)).word;

it('keeps the last unit for a better rank that still has time to answer', async () => {
  const sale = await lineOf(['ann', 'bob'], 1);
  await queue.put(sale, 'cat');
  await queue.settle(sale);
  expect([await wordOf(sale, 'bob'), await wordOf(sale, 'ann'), await wordOf(sale, 'bob')]).toEqual([
    'waits',
    'granted',
    'sold-out',
  ]);
});

it('makes nobody wait if there is enough for everyone ahead', async () => {
  const sale = await lineOf(['ann', 'bob'], 3);
  expect([await wordOf(sale, 'cat'), await wordOf(sale, 'dan')]).toEqual(['granted', 'waits']);
});

it('keeps the unit for a request that was told to wait, but orders nothing unless it is repeated', async () => {
  const sale = await lineOf(['gone', 'ann'], 1);
  expect(await wordOf(sale, 'ann')).toBe('waits');
  await queue.put(sale, 'bob');
  await queue.endCalls(sale);
  await queue.settle(sale);
  expect(await queue.winners(sale)).toEqual([]);
  await at.database.query('UPDATE queue_attempt SET until_ms = 0 WHERE sale_id = $1', [sale]);
  await queue.settle(sale);
  expect(await queue.winners(sale)).toEqual(['bob']);
});

it('calls everyone again when a sold-out item gets a unit', async () => {
  const sale = await lineOf(['ann'], 0);
  await queue.put(sale, 'bob');
  await queue.endCalls(sale);
  await queue.restock(sale, [1]);
  await queue.settle(sale);
  expect(await wordOf(sale, 'ann')).toBe('granted');
});

it.each(['reservation', 'wish'])('uses a rank once, for a %s', async (how) => {
  const sale = await lineOf(['ann', 'bob'], 1);
  await (how === 'wish' ? queue.put(sale, 'ann', [1], { viaDeprecatedApi: true }) : queue.attempt(sale, 'ann'));
  await queue.settle(sale);
  expect([await queue.winners(sale), await queue.join(sale, 'ann')]).toEqual([['ann'], 3]);
});

it('keeps the rank of an entry token when its wish is removed', async () => {
  const sale = await lineOf(['ann', 'bob'], 0);
  await queue.put(sale, 'ann', [1], { viaDeprecatedApi: true });
  await queue.leave(sale, 'ann');
  expect(await queue.join(sale, 'ann')).toBe(1);
});

it('keeps the units of a cart that is over its limit until a better rank has answered', async () => {
  const sale = await at.sale({ items: [{ quota: 1 }, { quota: 3 }, {}], perAccount: 2 });
  await queue.join(sale, 'ann');
  await queue.put(sale, 'bob', [1, 1], { allowPartial: true });
  await at.place(sale, [at.reservation(sale, { accountId: 'bob', items: itemsOf(sale, [0, 0, 1]) })]);
  await queue.put(sale, 'cat', [0, 1]);
  await queue.settle(sale);
  expect(await queue.entry(sale, 'cat')).toMatchObject({ state: 'WAITING' });
  await queue.attempt(sale, 'ann', [1]);
  await queue.settle(sale);
  expect(await queue.entry(sale, 'bob')).toMatchObject({ orderedItems: itemsOf(sale, [0, 1]) });
});

import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Database, Jobs } from '@floodgate/platform';
import { neverStopping, rowsRead, startService, type RunningService } from '@floodgate/platform/testing';
import { AppModule } from '../app.module.js';
import { Channel } from '../channels/channel.js';
import { BuyerMessageStore } from '../delivery/buyer-message.store.js';
import { DeliverJob } from './deliver.job.js';
import { KeptChannel } from '../support/kept-channel.js';

const channel = new KeptChannel();
let service: RunningService;
beforeAll(async () => {
  service = await startService(
    (urls) => AppModule.with(urls),
    (builder) => builder.overrideProvider(Channel).useValue(channel),
  );
  // The rows that any other job reads would count too.
  await service.get(Jobs).stop();
});
afterAll(() => service.stop());

/** Stores messages about that many orders. They are due at `at`, in SQL. */
const store = (sale: string, orders: number, state: string, at: string, kind = 'created') =>
  service.get(Database).query(
    `INSERT INTO buyer_message (rid, kind, account_id, version, body, state, language, claimed_until)
       SELECT $1 || '.' || n, $3, 'buyer-' || n, 1, 'news', $2, 'en', ${at} FROM generate_series(1, ${orders}) AS n`,
    [sale, state, kind],
  );

it('a delivery does not read the messages that wait, although Postgres expects none', async () => {
  const database = service.get(Database);
  await database.query('ALTER TABLE buyer_message SET (autovacuum_enabled = false)');
  await store('old', 20_000, 'delivered', 'now()');
  await database.query('ANALYZE buyer_message');
  await store('later', 2_000, 'pending', `now() + interval '1 hour'`);
  await store('line', 2_000, 'pending', `now() - interval '1 hour'`, 'moved');
  await store('now', 10, 'pending', 'now()');
  const read = await rowsRead(database, () => service.get(DeliverJob).run(neverStopping));
  expect(channel.delivered).toHaveLength(10);
  expect(read.get('buyer_message')).toBeLessThan(500);
});

it.each([
  ['transactional', 'created'],
  ['bulk', 'moved'],
] as const)("a sale's %s messages don't wait behind another sale's backlog", async (stream, kind) => {
  const database = service.get(Database);
  const claim = async (limit: number): Promise<string[]> =>
    (await service.get(BuyerMessageStore).claim(stream, limit)).map(({ rid }) => rid.split('.')[0]!);
  await database.query('TRUNCATE buyer_message');
  await store('large', 8_000, 'pending', `now() - interval '1 hour'`, kind);
  await store('small', 3, 'pending', 'now()', kind);
  expect([...(await claim(1)), ...(await claim(1))].toSorted()).toEqual(['large', 'small']);
  const batch = await claim(10);
  expect([batch.length, batch.slice(0, 4).toSorted()]).toEqual([10, ['large', 'large', 'small', 'small']]);
  await database.query('ANALYZE buyer_message');
  expect((await rowsRead(database, () => claim(10))).get('buyer_message')).toBeLessThan(200);
});

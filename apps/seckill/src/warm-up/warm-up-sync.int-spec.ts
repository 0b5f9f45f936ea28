import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { Broker, Publisher } from '@floodgate/platform';
import { borrowNamespace, MessagingHarness, testUrl, type BorrowedNamespace } from '@floodgate/platform/testing';
import type { INestApplicationContext } from '@nestjs/common';
import { Redis } from 'ioredis';
import { StockStore } from '../stock/stock.store.js';
import { warmUpSync } from './warm-up-sync.js';

let borrowed: BorrowedNamespace;
let service: MessagingHarness;
let redis: Redis;
beforeAll(async () => {
  borrowed = await borrowNamespace();
  service = await (await MessagingHarness.start({ namespace: borrowed.name })).ready();
  redis = new Redis(testUrl('TEST_REDIS_URL'));
  await redis.ping();
});
afterAll(async () => {
  redis.disconnect();
  await service.close();
  await borrowed.giveBack();
});

it('the warm-up calls the script for decisions, and Redis stores nothing', async () => {
  const stock = new StockStore(redis);
  const sync = jest.spyOn(stock, 'sync');
  const objects = new Map<unknown, unknown>([
    [Broker, service.app.get(Broker)],
    [Publisher, service.app.get(Publisher)],
    [Redis, redis],
    [StockStore, stock],
  ]);
  await warmUpSync({ get: (type: unknown) => objects.get(type) } as INestApplicationContext, 1_000);
  const words = await Promise.all(
    sync.mock.results.map(async ({ value }) => (await (value as ReturnType<StockStore['sync']>)).word),
  );
  expect(new Set(words)).toEqual(new Set(['no-lane']));
  expect(await redis.keys('*WarmUp*')).toEqual([]);
});

import type { SyncRow } from '@floodgate/contracts';
import { exchangeMessages } from '@floodgate/platform';
import type { INestApplicationContext } from '@nestjs/common';
import { Redis } from 'ioredis';
import { keysOf } from '../stock/lane-keys.js';
import { StockStore } from '../stock/stock.store.js';

const calls = 150;
/** No sale has this id, so Redis finds no lane and writes nothing. */
const saleId = 'WarmUp';

/** Runs the code that applies decisions of Postgres to Redis, with the broker and Redis themselves. Nothing is stored. */
export async function warmUpSync(app: INestApplicationContext, maxMs: number): Promise<void> {
  const rows = Array.from({ length: 32 }, (_, at) => rowOf(at));
  const decided = { epoch: 1, numbers: rows.map(({ number }) => number) };
  await exchangeMessages(app, { name: 'sync-stock', body: { saleId, lane: 0, rows, decided }, maxMs });
  if (app.get(Redis, { strict: false }).status !== 'ready') return;
  const stock = app.get(StockStore, { strict: false });
  const untilMs = performance.now() + maxMs;
  for (let done = 0; done < calls && performance.now() < untilMs; done++) await stock.sync(keysOf(saleId, 0), rows, []);
}

const rowOf = (at: number): SyncRow => ({
  rid: `${saleId}.${at}`,
  accountId: `buyer-${at}`,
  ipHash: '',
  items: [{ itemId: `${saleId}-1`, quantity: 1 }],
  number: at + 1,
  reservedAtMs: Date.now(),
  version: 1,
  holds: true,
  settled: false,
});

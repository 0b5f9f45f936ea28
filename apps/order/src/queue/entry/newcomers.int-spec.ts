import { placePseudonymsOf, queueEntriesMax } from '@floodgate/contracts';
import { setLogLevel, type Transaction } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import { SaleTurns } from '../../purchase/gate/sale-turns.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { itemsOf, QueueFixture } from '../../support/queue-fixture.js';
import { QueueEntryController } from '../api/queue-entry.controller.js';
import { lockQueue, readQueue } from '../state/queue-row.js';
import type { QueueSale } from '../state/queue-sales.js';
import { QueueStore } from '../state/queue.store.js';
import { RunningQueuesStore } from '../state/running-queues.store.js';
import { PutEntries } from './put-entries.js';

let at: PurchaseFixture;
let queue: QueueFixture;
beforeAll(async () => {
  setLogLevel('error');
  at = await PurchaseFixture.start();
  queue = new QueueFixture(at);
});
afterEach(() => void jest.restoreAllMocks());
afterAll(() => at.drop());

const hourMs = 3_600_000;

/** A sold-out sale whose queue has one entry. */
async function startedSale(opensAtMs = 0): Promise<QueueSale> {
  const saleId = await at.sale({ items: [{ quota: 0 }, { quota: 0 }, { quota: 0 }], more: { opensAtMs } });
  await queue.put(saleId, 'first');
  return queue.sale(saleId);
}

/** Sends one batch through an instance of its own. Returns each buyer's rank, or the reason for the refusal. */
async function join(
  sale: QueueSale,
  buyers: string[],
  { cart = [1], turns = new SaleTurns(at.database) } = {},
): Promise<unknown[]> {
  const instance = new PutEntries(at.database, at.get(QueueStore), turns);
  const request = { ipHash: '', items: itemsOf(sale.saleId, cart), allowPartial: false, isVerified: true };
  const results = await Promise.all(buyers.map((accountId) => instance.put(sale, { ...request, accountId })));
  return results.map((result) => (result.ok ? result.value.rank : result.reason));
}

const untilBlocked = (count: number): Promise<void> =>
  eventually(async () => {
    const sql = `SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`;
    expect(await at.database.query(sql)).toHaveLength(count);
  });

/** All batches read the queue before any of them can lock it. `meanwhile` runs in between. */
async function joinAtOnce(
  sale: QueueSale,
  batches: string[][],
  meanwhile?: (tx: Transaction) => Promise<unknown>,
): Promise<unknown[][]> {
  const joining = await at.tx(async (tx) => {
    await lockQueue(tx, sale.saleId);
    // Each batch wants another item, because the key of `queue_need` would catch a duplicate rank for the same one.
    const started = batches.map((buyers, nth) =>
      join(sale, buyers, { cart: [0, 1, 2].map((item) => Number(item === nth)) }),
    );
    await untilBlocked(batches.length);
    await meanwhile?.(tx);
    return started;
  });
  return Promise.all(joining);
}

/** Expects ranks from 1 without gaps, in the order of the entries' IDs and equal to those of their places. Returns them by buyer. */
async function gaplessRanks({ saleId }: QueueSale): Promise<Record<string, number>> {
  const rows = await at.database.query<{ buyer: string; ranks: number[] }>(
    `SELECT account_id AS buyer, ARRAY[e.rank, p.rank, p.number] AS ranks
     FROM queue_entry e FULL JOIN queue_place p USING (sale_id, pseudonym) WHERE sale_id = $1 ORDER BY entry_id`,
    [saleId],
  );
  const { lastRank } = (await readQueue(at.database, saleId))!;
  expect(rows.map(({ ranks }) => ranks)).toEqual(Array.from({ length: lastRank }, (_, nth) => Array(3).fill(nth + 1)));
  return Object.fromEntries(rows.map(({ buyer, ranks }) => [buyer, ranks[0]!]));
}

it.each([
  ['before the draw', hourMs, [null, null, null], { joined: 3 }],
  ['in an open sale', -hourMs, [2, 3, 2], { joined: 0 }],
])('stores newcomers without a transaction %s', async (_, opensInMs, ranks, counts) => {
  const sale = await startedSale(Date.now() + opensInMs);
  const { version } = (await readQueue(at.database, sale.saleId))!;
  const transaction = jest.spyOn(at.database, 'transaction');
  expect(await join(sale, ['ann@shop.example', 'bob', 'Ann+1@shop.example'])).toEqual(ranks);
  expect(transaction).not.toHaveBeenCalled();
  expect(await readQueue(at.database, sale.saleId)).toMatchObject({ ...counts, lastRank: 3, version: version + 1 });
});

it.each([
  ['reads no new entry again if no round was needed', false, 1],
  ['reads a new entry again after a round', true, 2],
])('%s', async (_, needsRound, reads) => {
  const { saleId, version } = await startedSale();
  jest.spyOn(at.get(RunningQueuesStore), 'needsRound').mockResolvedValue(needsRound);
  const query = jest.spyOn(at.database, 'query');
  const request = { ipHash: '', items: itemsOf(saleId, [1]), allowPartial: false, isVerified: true };
  const entries = ['ann', 'bob'].map((accountId) => ({ ...request, accountId }));
  const { all } = await at.get(QueueEntryController).put({ saleId, saleVersion: version, entries });
  const names = query.mock.calls.map(([statement]) => typeof statement !== 'string' && statement.name);
  expect(names.filter((name) => name === 'entries-find')).toHaveLength(reads);
  const views = all.map((result) => result.ok && result.value.entry);
  expect(views).toMatchObject([2, 3].map((rank) => ({ state: 'WAITING', rank, items: [{ ahead: rank - 1 }] })));
  expect(views).toEqual([await queue.entry(saleId, 'ann'), await queue.entry(saleId, 'bob')]);
});

it('answers a batch of newcomers and earlier entrants in its order', async () => {
  const sale = await startedSale();
  await queue.put(sale.saleId, 'left');
  await queue.leave(sale.saleId, 'left');
  expect(await join(sale, ['ann', 'first', 'bob', 'left'])).toEqual([3, 1, 4, 5]);
});

it('numbers concurrent batches without gaps, and tells each buyer the stored rank', async () => {
  const sale = await startedSale();
  const batches = [['a1', 'a2', 'a3'], ['b1'], ['c1', 'c2']];
  const told = await joinAtOnce(sale, batches);
  const stored = await gaplessRanks(sale);
  expect(told).toEqual(batches.map((buyers) => buyers.map((buyer) => stored[buyer])));
});

it('leaves no gap if two instances add the same person', async () => {
  const sale = await startedSale();
  const batches = [
    ['ann', 'both', 'bob'],
    ['cat', 'both', 'dan'],
  ];
  const told = await joinAtOnce(sale, batches);
  const stored = await gaplessRanks(sale);
  expect(told).toEqual(batches.map((buyers) => buyers.map((buyer) => stored[buyer])));
});

it('shows no rank while a better one is still being stored', async () => {
  const sale = await startedSale();
  const joining = await at.tx(async (tx) => {
    // An uncommitted place of the same person stalls the first batch after it has counted its ranks.
    const place = [sale.saleId, placePseudonymsOf(sale, 'slow').at(-1)];
    await tx.query('INSERT INTO queue_place (sale_id, pseudonym, in_draw) VALUES ($1, $2, false)', place);
    const slow = join(sale, ['slow']);
    await untilBlocked(1);
    const quick = join(sale, ['quick']);
    await untilBlocked(2);
    expect(await gaplessRanks(sale)).toEqual({ first: 1 });
    await tx.query('DELETE FROM queue_place WHERE sale_id = $1 AND pseudonym = $2', place);
    return [slow, quick];
  });
  await Promise.all(joining);
  expect(Object.keys(await gaplessRanks(sale))).toHaveLength(3);
});

it('keeps a newcomer out of a draw whose list has closed since the queue was read', async () => {
  const sale = await startedSale(Date.now() + hourMs);
  const close = (tx: Transaction) => tx.query(`UPDATE queue SET phase = 'drawing' WHERE sale_id = $1`, [sale.saleId]);
  expect(await joinAtOnce(sale, [['late']], close)).toEqual([[2]]);
  expect(await readQueue(at.database, sale.saleId)).toMatchObject({ joined: 1 });
});

it.each([
  ['draw', 2],
  ['close', 'sale-ended'],
])('decides again if the time of the %s passes during the wait for the lock', async (moment, expected) => {
  const started = await startedSale(moment === 'draw' ? Date.now() + hourMs : 0);
  const { nowMs, drawLeadMs } = (await readQueue(at.database, started.saleId))!;
  const dueAtMs = nowMs + 500;
  const sale = { ...started, ...(moment === 'draw' ? { opensAtMs: dueAtMs + drawLeadMs } : { closesAtMs: dueAtMs }) };
  await at.database.query('UPDATE queue SET draw_at_ms = $2 WHERE sale_id = $1', [sale.saleId, dueAtMs]);
  const joining = await at.tx(async (tx) => {
    await lockQueue(tx, sale.saleId);
    const late = join(sale, ['late']);
    await tx.query('SELECT pg_sleep_until(to_timestamp($1 / 1000.0))', [dueAtMs + 1]);
    return [late];
  });
  expect(await joining[0]).toEqual([expected]);
});

it('gives the last rank of a queue to only one of two batches', async () => {
  const sale = await startedSale();
  await at.database.query('UPDATE queue SET last_rank = $2 WHERE sale_id = $1', [sale.saleId, queueEntriesMax - 1]);
  const told = await joinAtOnce(sale, [['ann'], ['bob']]);
  expect(new Set(told.flat())).toEqual(new Set([queueEntriesMax, 'queue-full']));
});

it('has an entry reviewed if the sale was edited after its prices were read', async () => {
  const sale = await startedSale();
  const review = (tx: Transaction) =>
    tx.query('UPDATE queue SET priced_version = $2 WHERE sale_id = $1', [sale.saleId, sale.version + 1]);
  await joinAtOnce(sale, [['ann']], review);
  expect(await readQueue(at.database, sale.saleId)).toMatchObject({ pricedVersion: sale.version });
});

it("waits for the sale's turn before it takes a connection for the lock", async () => {
  const sale = await startedSale();
  const turns = new SaleTurns(at.database);
  const run = jest.spyOn(turns, 'run');
  const joining = await turns.run(sale.saleId, async () => {
    const waiting = join(sale, ['ann'], { turns });
    await eventually(() => expect(run).toHaveBeenCalledTimes(2));
    expect(await gaplessRanks(sale)).toEqual({ first: 1 });
    return [waiting];
  });
  expect(await joining[0]).toEqual([2]);
});

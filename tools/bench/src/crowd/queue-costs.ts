import { setTimeout as pause } from 'node:timers/promises';

import type { Client } from 'pg';

import { inPostgres } from '@floodgate/local-platform/infra/in-servers.js';
import { Caller } from '@floodgate/scenario/caller.js';

import { startMeter, totalUs } from '../measurement.js';
import { spreadOf } from '../statistics.js';
import type { BenchSale } from '../subjects/bench-sale.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import { entryTableOf } from './stored-entries.js';

/** Medians. Timers make up much of the elapsed time, so the CPU time of the order service and Postgres shows growth better. */
export type QueueCosts = Record<`${'returned unit' | 'position'}, ${'µs' | 'CPU-µs'}`, number>;

type Sample = () => Promise<unknown>;

const returnsMax = 21;
const readsMax = 2_000;
const readsAtOnce = 20;
const pollMs = 20;
const allocatedWithinMs = 30_000;
/** A random pause up to this long keeps the returns from falling into step with the dispatcher's rounds. */
const jitterMs = 250;

const orderOfAccount = 'SELECT FROM orders.orders WHERE sale_id = $1 AND account_id = $2';

/** Measures the operations of a sold-out queue whose cost must not depend on its length. */
export function measureQueueCosts(
  subject: FloodgateSubject,
  made: BenchSale,
  signal: AbortSignal,
): Promise<QueueCosts> {
  const roots = { order: subject.roots['order']!, postgres: subject.roots['postgres']! };
  const medianOf = async (samples: Sample[], pauseMaxMs: number): Promise<{ us: number; cpuUs: number }> => {
    const us: number[] = [];
    const cpuUs: number[] = [];
    for (const sample of samples) {
      await pause(Math.random() * pauseMaxMs, undefined, { signal });
      const meter = startMeter(roots);
      await sample();
      const used = meter();
      us.push(used.seconds * 1e6);
      cpuUs.push(totalUs(used.cpuUs));
    }
    return { us: spreadOf(us).median, cpuUs: spreadOf(cpuUs).median };
  };
  return inPostgres(subject.servers.postgres.url, async (database) => {
    const reads = await positionReads(database, made);
    for (const warmUp of reads) await warmUp();
    const position = await medianOf(reads, 0);
    const returned = await medianOf(await returns(database, made), jitterMs);
    return {
      'returned unit, µs': returned.us,
      'returned unit, CPU-µs': returned.cpuUs,
      'position, µs': position.us / readsAtOnce,
      'position, CPU-µs': position.cpuUs / readsAtOnce,
    };
  });
}

/** In each sample, a group of buyers at the very back of the queue read their entries. */
async function positionReads(database: Client, { stage, sale }: BenchSale): Promise<Sample[]> {
  const accounts = await waitingAccounts(database, sale.id, 'DESC', readsMax);
  const buyers = accounts.map((account) => new Caller(stage, stage.as(account)));
  return Array.from({ length: Math.floor(buyers.length / readsAtOnce) }, (_, nth) => {
    const group = buyers.slice(nth * readsAtOnce, (nth + 1) * readsAtOnce);
    return () => Promise.all(group.map((buyer) => buyer.call('getQueueEntry', { path: { saleId: sale.id } })));
  });
}

/** Each sample lasts from a winner's cancellation until the best waiting entry has its order. */
async function returns(database: Client, { stage, sale }: BenchSale): Promise<Sample[]> {
  const winners = await database.query<{ account: string; rid: string }>(
    'SELECT account_id AS account, rid FROM orders.orders WHERE sale_id = $1 LIMIT $2',
    [sale.id, returnsMax],
  );
  const next = await waitingAccounts(database, sale.id, 'ASC', returnsMax);
  return winners.rows.map(({ account, rid }, nth) => async () => {
    await new Caller(stage, stage.as(account)).call('cancelOrder', { path: { id: rid } }, 'cancel');
    const hasOrder = async (): Promise<boolean> =>
      (await database.query(orderOfAccount, [sale.id, next[nth]])).rowCount === 1;
    if (!(await stage.pauses.poll(hasOrder, Boolean, { everyMs: pollMs, withinMs: allocatedWithinMs })))
      throw new Error('a returned unit did not go to the best waiting entry');
  });
}

async function waitingAccounts(
  database: Client,
  saleId: string,
  byRank: 'ASC' | 'DESC',
  count: number,
): Promise<string[]> {
  const { rows } = await database.query<{ account: string }>(
    `SELECT account_id AS account FROM ${await entryTableOf(database)}
     WHERE sale_id = $1 AND rid IS NULL AND rank IS NOT NULL ORDER BY rank ${byRank} LIMIT $2`,
    [saleId, count],
  );
  return rows.map(({ account }) => account);
}

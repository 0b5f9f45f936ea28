import { expect } from '@jest/globals';
import type { TcpProxy } from '@floodgate/platform/testing';
import type pg from 'pg';
import { Market } from '../../../tools/chaos/src/market.js';
import { mainTerms } from '../../../tools/chaos/src/terms.js';
import { evaluate } from '../../../tools/scenario/src/verdict/verdict.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';
import { notifiedBuyers } from './acts.js';
import { restart, serviceOf } from './processes.js';

const seed = 27;
const buyersPerSecond = 8;
/** Longer than the minute after which the reaper publishes an undecided reservation again. */
const outageMs = 65_000;
const victims = ['seckill', 'gateway', 'promotion', 'order'];
const patiently = { timeoutMs: 90_000 };

interface Stage {
  readonly platform: Platform;
  readonly sql: pg.Client;
  /** The link between all services and the broker. */
  readonly broker: TcpProxy;
}

/** Buyers reserve, pay and cancel during the whole outage. Afterwards, their responses are compared with the records. */
export async function expectSaleWithoutBroker(stage: Stage): Promise<void> {
  const { platform, sql } = stage;
  const market = new Market(platform.run, mainTerms(buyersPerSecond), seed, () => undefined);
  try {
    await market.start();
    await disturb(stage, market);
    await market.close();
    await market.repeatRequests();
    const records = await market.records();
    const { verdict, findings } = evaluate({ ...market.history, waywardProvider: false }, records);
    expect({ verdict, findings }).toEqual({ verdict: 'clean', findings: [] });
  } finally {
    market.stage.pauses.stop();
    await market.stage.close();
  }
  // The events that waited in the outbox have arrived.
  await eventually(async () => {
    const notified = new Set(notifiedBuyers(platform.logDir, 'paid'));
    const paid = await sql.query('SELECT rid FROM orders.orders WHERE sale_id = $1 AND paid_at IS NOT NULL', [
      market.id,
    ]);
    expect(paid.rows.filter(({ rid }) => !notified.has(rid))).toEqual([]);
    expect((await sql.query('SELECT FROM orders.outbox')).rowCount).toBe(0);
  }, patiently);
}

/** Takes the broker away, kills each service of the purchase, and brings the broker back. */
async function disturb({ platform, sql, broker }: Stage, market: Market): Promise<void> {
  /** The orders of the reservations since this time. */
  async function since(time: Date): Promise<{ orders: number; paid: number; closed: number }> {
    const { rows } = await sql.query(
      `SELECT count(*)::int AS orders, count(paid_at)::int AS paid, count(*) FILTER (WHERE state = 'CLOSED')::int AS closed
       FROM orders.orders WHERE sale_id = $1 AND reserved_at >= $2`,
      [market.id, time],
    );
    return rows[0];
  }
  async function untilSold(): Promise<void> {
    const from = new Date();
    await eventually(async () => {
      const { orders, paid } = await since(from);
      expect(orders).toBeGreaterThanOrEqual(15);
      expect(paid).toBeGreaterThan(0);
    }, patiently);
  }

  await untilSold();
  // The broker keeps the messages that the frozen order service has not decided. Their buyers have a 202.
  const { pid } = serviceOf(platform, 'order');
  const accepted = market.sold.length;
  process.kill(pid, 'SIGSTOP');
  try {
    await eventually(() => expect(market.sold.length).toBeGreaterThan(accepted + 5), patiently);
    broker.refuse();
  } finally {
    process.kill(pid, 'SIGKILL');
  }
  const awayAt = new Date();
  try {
    for (const name of victims) {
      await untilSold();
      await restart(platform, name, 'SIGKILL');
    }
    await eventually(() => expect(Date.now() - awayAt.getTime()).toBeGreaterThan(outageMs), patiently);
    await untilSold();
    expect((await since(awayAt)).closed).toBeGreaterThan(0);
  } finally {
    broker.accept();
  }
}

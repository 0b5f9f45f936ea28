import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import pg from 'pg';
import { loadScenario, type Scenario } from '../../tools/scenario/src/plan/scenario-file.js';
import { play } from '../../tools/scenario/src/play.js';
import { notifiedBuyers } from './faults/acts.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type OwnPlatform } from '../support/platform.js';

const buyers = 2_000;
/** The units run out during the outage. From then on, buyers get only those of closed orders. */
const units = 1_200;
const saleSeconds = 170;
const outageSeconds = 120;
const victims = ['order', 'seckill', 'gateway', 'promotion'];
const patiently = { timeoutMs: 90_000 };

function scenarioOf({ scenario }: ReturnType<typeof loadScenario>): Scenario {
  const sameKeyAgain = { share: 0.2, afterMs: [50, 3_000] as [number, number] };
  return {
    ...scenario,
    sale: { ...scenario.sale, perAccount: 1 },
    manners: { ...scenario.manners, thinkMs: [200, 2_500] },
    stock: { rule: 'most-wanted', items: 1, unitsEach: units, perAccount: 1 },
    attempts: { rule: 'everybody', buyers, keysEach: 1, seconds: saleSeconds, sameKeyAgain },
  };
}

describe('promise: the sale goes on while the broker is away', () => {
  let platform: OwnPlatform;
  let sql: pg.Client;
  const folder = mkdtempSync(path.join(os.tmpdir(), 'floodgate-without-broker-'));
  beforeAll(async () => {
    platform = await startPlatform({
      privateServers: ['rabbitmq'],
      serviceEnv: () => Promise.resolve({ notification: { LOG_LEVEL: 'debug' } }),
    });
    sql = new pg.Client({ connectionString: platform.run.postgres.url });
    await sql.connect();
  }, 240_000);
  afterAll(async () => {
    await sql?.end();
    await platform?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  const service = (name: string) => platform.run.services.find((one) => one.name === name)!;
  /** The orders of the reservations since this time. */
  async function since(time: Date): Promise<{ orders: number; paid: number; closed: number; seconds: number }> {
    const { rows } = await sql.query(
      `SELECT count(*)::int AS orders, count(paid_at)::int AS paid, count(*) FILTER (WHERE state = 'CLOSED')::int AS closed,
         extract(epoch FROM clock_timestamp() - $1::timestamptz)::float8 AS seconds FROM orders.orders WHERE reserved_at >= $1`,
      [time],
    );
    return rows[0];
  }
  async function untilSold(orders: number): Promise<void> {
    const from = new Date();
    await eventually(async () => {
      const sold = await since(from);
      expect([sold.orders >= orders, sold.paid > 0]).toEqual([true, true]);
    }, patiently);
  }

  /** Stops the broker, kills each service of the purchase, and starts the broker again. @returns what was sold meanwhile */
  async function disturb(): Promise<Awaited<ReturnType<typeof since>>> {
    await untilSold(100);
    // The broker keeps the messages that the frozen order service has not decided. Their buyers have a 202.
    process.kill(service('order').pid, 'SIGSTOP');
    await platform.controlBroker('stop_app').finally(() => process.kill(service('order').pid, 'SIGKILL'));
    const awayAt = new Date();
    try {
      for (const name of victims) {
        await untilSold(30);
        const { pid } = service(name);
        process.kill(pid, 'SIGKILL');
        await eventually(async () => {
          expect([0, pid]).not.toContain(service(name).pid);
          expect((await fetch(`${service(name).internalUrl}/readyz`)).status).toBe(200);
        }, patiently);
      }
      await untilSold(30);
      await eventually(async () => expect((await since(awayAt)).seconds).toBeGreaterThan(outageSeconds), {
        timeoutMs: 2 * outageSeconds * 1_000,
      });
      return await since(awayAt);
    } finally {
      await platform.controlBroker('start_app');
    }
  }

  it('2,000 buyers, two minutes without RabbitMQ, killed services: nothing is lost, oversold or duplicated', async () => {
    const firstWeek = loadScenario('first-week');
    const reportFile = path.join(folder, 'report.json');
    const lines: string[] = [];
    const abort = new AbortController();
    const note = (line: string): void => void lines.push(line);
    const options = { name: 'without-broker', run: platform.run, reportFile, signal: abort.signal, note };
    const disturbing = disturb();
    disturbing.catch(() => abort.abort());
    try {
      const { verdict } = await play({ scenario: scenarioOf(firstWeek), csv: firstWeek.csv }, options);
      const meanwhile = await disturbing;
      process.stdout.write(`without the broker: ${JSON.stringify(meanwhile)}\n`);
      expect({ verdict, report: JSON.parse(readFileSync(reportFile, 'utf8')) }).toMatchObject({
        verdict: 'clean',
        report: { verdict: 'clean', oversold: 0, lost: 0, duplicated: 0, unexplained: 0 },
      });
      expect(meanwhile.paid).toBeGreaterThan(units / 3);
      expect(meanwhile.closed).toBeGreaterThan(0);
      // The events that waited in the outbox have arrived.
      await eventually(async () => {
        const reported = new Set(notifiedBuyers(platform.logDir, 'paid'));
        const { rows } = await sql.query('SELECT rid FROM orders.orders WHERE paid_at IS NOT NULL');
        expect(rows.filter(({ rid }) => !reported.has(rid))).toEqual([]);
        expect((await sql.query('SELECT FROM orders.outbox')).rowCount).toBe(0);
      }, patiently);
    } catch (error) {
      throw new Error(lines.slice(-40).join('\n'), { cause: error });
    } finally {
      abort.abort();
    }
  }, 600_000);
});

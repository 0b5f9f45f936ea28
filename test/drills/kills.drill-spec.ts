import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import pg from 'pg';
import { loadScenario } from '../../tools/scenario/src/plan/scenario-file.js';
import { play } from '../../tools/scenario/src/play.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';

/** The processes of the platform itself, without servers such as Redis. */
const processes = [
  'gateway',
  'promotion',
  'seckill',
  'order',
  'fulfilment',
  'notification',
  'sandbox-payment',
] as const;
/** Longer than in the scenario, so that every process is killed during the rush, and has recovered before the next one is killed. */
const rushSeconds = 30;
const patiently = { timeoutMs: 60_000 };

describe('promise: a process that dies in the middle of a sale causes no loss', () => {
  let platform: Platform;
  let sql: pg.Client;
  const folder = mkdtempSync(path.join(os.tmpdir(), 'floodgate-kills-'));
  beforeAll(async () => {
    platform = await startPlatform();
    sql = new pg.Client({ connectionString: platform.run.postgres.url });
    await sql.connect();
  });
  afterAll(async () => {
    await sql?.end();
    await platform?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  const pidOf = (name: string): number => {
    const { services, sandboxPayment } = platform.run;
    return name === 'sandbox-payment' ? sandboxPayment.pid : services.find((service) => service.name === name)!.pid;
  };
  /** How many orders exist, and how many of them are paid. */
  async function progress(): Promise<{ orders: number; paid: number }> {
    const { rows } = await sql.query(
      `SELECT count(*)::int AS orders, count(*) FILTER (WHERE state IN ('PAID', 'FULFILLED'))::int AS paid FROM orders.orders`,
    );
    return rows[0];
  }
  /** Waits until buyers get new orders and pay for orders, so every process has work. */
  async function untilSelling(signal: AbortSignal): Promise<void> {
    const before = await progress();
    await eventually(async () => {
      signal.throwIfAborted();
      const now = await progress();
      expect(now.orders).toBeGreaterThan(before.orders + 50);
      expect(now.paid).toBeGreaterThan(before.paid);
    }, patiently);
  }

  async function killEach(signal: AbortSignal, note: (line: string) => void): Promise<void> {
    for (const name of processes) {
      await untilSelling(signal);
      const victim = pidOf(name);
      process.kill(victim, 'SIGKILL');
      note(`killed ${name} at ${new Date().toISOString()}`);
      await eventually(() => expect([0, victim]).not.toContain(pidOf(name)), patiently);
    }
    // The provider is killed last. The rush may be over by now, but its buyers still pay.
    const { paid } = await progress();
    await eventually(async () => expect((await progress()).paid).toBeGreaterThan(paid), patiently);
  }

  it('first-week ends clean although every process was killed once in the middle, one after the other', async () => {
    const { scenario, csv } = loadScenario('first-week');
    const attempts = { ...scenario.attempts, seconds: rushSeconds } as typeof scenario.attempts;
    const manners = { ...scenario.manners, thinkMs: [200, 2_500] as [number, number] };
    const report = path.join(folder, 'report.json');
    const lines: string[] = [];
    const note = (line: string): void => void lines.push(line);
    const abort = new AbortController();
    const options = { name: 'first-week', run: platform.run, reportFile: report, signal: abort.signal, note };
    const killing = killEach(abort.signal, note);
    killing.catch(() => abort.abort());
    try {
      const { verdict } = await play({ scenario: { ...scenario, attempts, manners }, csv }, options);
      await killing;
      expect({ verdict, report: JSON.parse(readFileSync(report, 'utf8')) }).toMatchObject({
        verdict: 'clean',
        report: { verdict: 'clean', oversold: 0, lost: 0, duplicated: 0, unexplained: 0 },
      });
    } catch (error) {
      throw new Error(lines.slice(-40).join('\n'), { cause: error });
    } finally {
      abort.abort();
    }
  }, 300_000);
});

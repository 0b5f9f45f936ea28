/**
 * @seconds 170
 * @main
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import pg from 'pg';
import { loadScenario } from '../../tools/scenario/src/plan/scenario-file.js';
import { play } from '../../tools/scenario/src/play.js';
import { appNames } from '../deploy/environment.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';

/** Longer than in the scenario, so that every process is killed during the rush, and has recovered before the next one is killed. */
const rushSeconds = 30;
const testTimeoutMs = 300_000;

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
  /** Waits until buyers get new orders and pay for orders, so every process has work. False if the sale has ended before. */
  async function isSelling(ended: AbortSignal): Promise<boolean> {
    const before = await progress();
    await eventually(
      async () => {
        if (ended.aborted) return;
        const now = await progress();
        expect(now.orders).toBeGreaterThan(before.orders + 50);
        expect(now.paid).toBeGreaterThan(before.paid);
      },
      { timeoutMs: testTimeoutMs },
    );
    return !ended.aborted;
  }

  /** Kills the processes one after the other while the sale sells. Returns those whose turn has not come. */
  async function killEach(names: readonly string[], ended: AbortSignal, note: (line: string) => void) {
    const waiting = [...names];
    while (waiting.length > 0 && (await isSelling(ended))) {
      const name = waiting.shift()!;
      const victim = pidOf(name);
      process.kill(victim, 'SIGKILL');
      note(`killed ${name} at ${new Date().toISOString()}`);
      await eventually(() => expect([0, victim]).not.toContain(pidOf(name)), { timeoutMs: 60_000 });
    }
    return waiting;
  }

  /** Plays a sale with kills, which must end clean. Returns the processes that were not killed in its rush. */
  async function sellWithKills(names: readonly string[]): Promise<string[]> {
    const { scenario, csv } = loadScenario('first-week');
    const attempts = { ...scenario.attempts, seconds: rushSeconds } as typeof scenario.attempts;
    const manners = { ...scenario.manners, thinkMs: [200, 2_500] as [number, number] };
    const report = path.join(folder, 'report.json');
    const lines: string[] = [];
    const note = (line: string): void => void lines.push(line);
    const abort = new AbortController();
    const options = { name: 'first-week', run: platform.run, reportFile: report, signal: abort.signal, note };
    const killing = killEach(names, abort.signal, note);
    killing.catch(() => abort.abort());
    try {
      const { verdict } = await play({ scenario: { ...scenario, attempts, manners }, csv }, options);
      expect({ verdict, report: JSON.parse(readFileSync(report, 'utf8')) }).toMatchObject({
        verdict: 'clean',
        report: { verdict: 'clean', oversold: 0, lost: 0, duplicated: 0, unexplained: 0 },
      });
    } catch (error) {
      throw new Error(lines.slice(-40).join('\n'), { cause: error });
    } finally {
      abort.abort();
    }
    return killing;
  }

  it(
    'first-week ends clean although every process was killed once in the middle, one after the other',
    async () => {
      // On a slow machine the restarts last longer than one rush. The other processes are then killed in the next sale.
      for (let waiting: readonly string[] = appNames; waiting.length > 0;) {
        const left = await sellWithKills(waiting);
        expect(left.length).toBeLessThan(waiting.length);
        waiting = left;
      }
    },
    testTimeoutMs,
  );
});

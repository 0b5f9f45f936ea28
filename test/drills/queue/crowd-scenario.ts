import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect } from '@jest/globals';
import { loadScenario } from '../../../tools/scenario/src/plan/scenario-file.js';
import { play } from '../../../tools/scenario/src/play.js';
import type { Report } from '../../../tools/scenario/src/report/report.js';
import type { Platform } from '../../support/platform.js';

/** Plays the scenario `crowd` with fewer buyers. It changes the pace of all lines meanwhile. */
export async function expectCrowdScenario(platform: Platform): Promise<void> {
  const { scenario, csv } = loadScenario('crowd');
  const folder = mkdtempSync(path.join(os.tmpdir(), 'floodgate-crowd-'));
  const reportFile = path.join(folder, 'report.json');
  const lines: string[] = [];
  const small: typeof scenario = {
    ...scenario,
    sale: { ...scenario.sale, opensInSeconds: 10 },
    stock: { rule: 'most-wanted', items: 1, unitsEach: 20, perAccount: 1 },
    attempts: {
      rule: 'wait-in-line',
      buyers: 150,
      earlyMs: [3_000, 6_000],
      lateMs: [500, 4_000],
      lateShare: 0.1,
      reactsMs: [200, 1_000],
      staysMs: [10_000, 15_000],
      impatientShare: 0.2,
      secondDeviceShare: 0.2,
    },
    manners: { ...scenario.manners, thinkMs: [10, 500] },
    switches: { 'line.draw-seconds': 2, 'line.reservations-per-second': 4 },
  };
  const signal = new AbortController().signal;
  const options = { name: 'crowd', run: platform.run, reportFile, signal, note: (text: string) => lines.push(text) };
  const { verdict } = await play({ scenario: small, csv }, options);
  const { details } = JSON.parse(readFileSync(reportFile, 'utf8')) as Report;
  rmSync(folder, { recursive: true });
  expect({ verdict, findings: details.findings }).toEqual({ verdict: 'clean', findings: [] });
  const { joined, called, served } = details.line!;
  expect(joined.drawn + joined.later).toBe(150);
  expect(joined.later).toBeGreaterThan(5);
  expect(served).toBeGreaterThanOrEqual(20);
  expect(called).toBeGreaterThanOrEqual(served);
  expect(called).toBeLessThan(150);
  expect(lines.join('\n')).toMatch(/joined before the draw.*got a unit/);
}

import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { reportOf } from '../../../tools/bench/src/bench-report.js';
import { evidencePages, storeEvidence } from '../../../tools/bench/src/evidence/evidence-pages.js';
import { evidenceOf } from '../../../tools/bench/src/evidence/evidence.js';
import type { Measurement } from '../../../tools/bench/src/measurement.js';
import { readArguments } from '../../../tools/commands/src/commands/bench-command.js';
import { root } from '../source.js';

const measurement = (audit: Measurement['audit']): Measurement => ({
  operations: 10,
  seconds: 2,
  cpuUs: { gateway: 400, order: 100, redis: 20, postgres: 250 },
  memoryBytes: {},
  extra: { 'reserved → row p99 ms': 123 },
  audit,
});

/** The report of a run with `--evidence` in which every subject costs the same. */
function report(audit: Measurement['audit']) {
  const options = readArguments(['--evidence']);
  const measured = options.comparisons.map((comparison) => ({
    comparison,
    rounds: [new Map(comparison.subjects.map((subject) => [subject, measurement(audit)]))],
  }));
  return reportOf(measured, options);
}

describe('npm run bench -- --evidence', () => {
  const copy = mkdtempSync(path.join(tmpdir(), 'floodgate-evidence-'));
  const read = (name: string): string => readFileSync(path.join(copy, name), 'utf8');
  afterAll(() => rmSync(copy, { recursive: true }));

  it('writes the figures of its run into the pages and the plot', () => {
    for (const name of Object.keys(evidencePages(root))) cpSync(path.join(root, name), path.join(copy, name));
    storeEvidence(copy, evidenceOf(report('clean'), 'abc1234'));

    const page = read('docs/understand/evidence.md');
    expect(page).toContain('at commit `abc1234`');
    expect(page).toContain('| a whole purchase | 77 (77–77) | 77 (77–77) |  |  |');
    expect(page).toContain('| gateway | 40 | 40 | 40 | 40 |');
    expect(read('docs/operate/capacity.md')).toContain('keep 1.6 cores busy. The gateways need 0.8 of them');
    expect(read('docs/operate/capacity.md')).toContain('| 40,000 per core |');
    expect(read('docs/understand/cpu-time.svg')).toContain('CPU time of a whole purchase');
  });

  it('refuses a run whose audit is not clean', () => {
    expect(() => evidenceOf(report('broken'), 'abc1234')).toThrow('an audit is not clean');
  });

  it('takes no other option, so that the command on the page repeats the run', () => {
    expect(() => readArguments(['--evidence', '--rounds', '1'])).toThrow('--evidence takes no other option');
  });
});

/**
 * @seconds 130
 * @alone Its load takes all the CPU time that it can get.
 */
import { describe, expect, it } from '@jest/globals';
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { BenchReport } from '../../tools/bench/src/bench-report.js';

/**
 * The most CPU time that one operation may need, in multiples of a bare HTTP request of the same run. Newly started processes need
 * about 40% of it. So the test fails if a change makes an operation much more expensive, but not because the machine is busy.
 */
const timesFloorMax = { accepted: 35, refused: 9 } as const;
const timeoutMs = 540_000;

/** Runs the command as people do; resolves when it has ended. */
function bench(...args: string[]): Promise<{ code: number; output: string }> {
  const { REDIS_URL: _redis, AMQP_URL: _amqp, DATABASE_URL: _database, NODE_OPTIONS: _options, ...env } = process.env;
  return new Promise((resolve) => {
    execFile(
      process.execPath,
      [path.resolve('dist/tools/main.js'), 'bench', ...args],
      { env, timeout: timeoutMs - 30_000, maxBuffer: 2 ** 24 },
      (error, stdout, stderr) => {
        resolve({ code: typeof error?.code === 'number' ? error.code : error ? -1 : 0, output: stdout + stderr });
      },
    );
  });
}

describe('promise: accepting or refusing a reservation costs at most a fixed multiple of a bare HTTP request', () => {
  it(
    'npm run bench measures all subjects, and finds clean audits and no gross regression',
    async () => {
      const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-bench-'));
      try {
        const file = path.join(folder, 'bench.json');
        const { code, output } = await bench(
          '--rounds',
          '1',
          '--seconds',
          '0.5',
          '--only',
          'accepted,refused',
          '--report',
          file,
        );
        expect([output, code]).toEqual([expect.stringContaining('· audit clean'), 0]);
        const report = JSON.parse(readFileSync(file, 'utf8')) as BenchReport;
        expect(report.comparisons.map(({ name }) => name)).toEqual(['accepted', 'refused']);
        for (const { name, subjects } of report.comparisons) {
          const cpu = new Map(subjects.map((subject) => [subject.name, subject.cpuUsPerOperation.median]));
          console.log(`${name}, µs: ${JSON.stringify(Object.fromEntries(cpu))}`);
          expect([...cpu.keys()]).toEqual(['floodgate', 'tutorial', 'tuned', 'floor']);
          for (const us of cpu.values()) expect(us).toBeGreaterThan(0);
          expect(cpu.get('floodgate')! / cpu.get('floor')!).toBeLessThan(
            timesFloorMax[name as keyof typeof timesFloorMax],
          );
          expect(cpu.get('floodgate')!).toBeLessThan(cpu.get('tutorial')!);
        }
        expect(readFileSync(path.join(folder, 'bench.md'), 'utf8')).toContain('## Refused');
      } finally {
        rmSync(folder, { recursive: true, force: true });
      }
    },
    timeoutMs,
  );
});

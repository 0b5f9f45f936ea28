import { mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { TestRun } from './test-run.js';

/** Test files whose tests fail only in their first run. */
const files = {
  'oversell.spec.ts': [`expect(41).toBe(40)`],
  'payment.spec.ts': ['await new Promise(() => {})', ''],
};

const testThatFailsOnce = (error: string, number: number): string => `it('${number}', async () => {
  const [fs, mark] = [require('node:fs'), __filename + '.ran-${number}'];
  if (fs.existsSync(mark)) return;
  fs.writeFileSync(mark, '');
  ${error};
}, ${error.includes('Promise') ? 50 : 60_000});`;

describe('a test command whose tests fail only in their first run', () => {
  const root = realpathSync(mkdtempSync(path.join(tmpdir(), 'floodgate-test-run-')));
  const lines: string[] = [];
  let exitCode: number;

  beforeAll(async () => {
    symlinkSync(path.join(repositoryRoot(), 'node_modules'), path.join(root, 'node_modules'));
    const project = { displayName: 'unit', testMatch: ['**/*spec.ts'], transform: {} };
    writeFileSync(path.join(root, 'jest.config.json'), JSON.stringify(project));
    for (const [file, ofFile] of Object.entries(files))
      writeFileSync(path.join(root, file), ofFile.map(testThatFailsOnce).join('\n'));
    writeFileSync(path.join(root, 'unable.spec.ts'), `throw new Error('no such server');`);
    const { signal } = new AbortController();
    const run = new TestRun({ args: [], note: (line) => void lines.push(line), stop: signal, hurry: signal });
    await run.jest({ root, kinds: ['unit'], urls: null, workersMax: 1, isQuiet: true });
    exitCode = run.finish();
  });
  afterAll(() => rmSync(root, { recursive: true, force: true }));

  it('runs no test again', () => {
    expect([exitCode, lines.at(-1)]).toEqual([1, '1 passed, 3 failed']);
  });

  it('prints each failure in full, and nothing about the tests that have passed', () => {
    expect(lines.join('\n')).toMatch(/FAIL oversell\.spec\.ts\n[^]*> 5 \|\s+expect\(41\)/);
    expect(lines.join('\n')).not.toMatch(/PASS|✓/);
  });

  it('names each failure with its reason, just before the totals', () => {
    expect(lines.slice(-4, -1).toSorted()).toEqual([
      expect.stringMatching(/^failed: oversell\.spec\.ts: 0: .* Expected: 40 Received: 41$/),
      expect.stringMatching(/^failed: payment\.spec\.ts: 0: .*timeout of 50 ms/),
      expect.stringMatching(/^failed: unable\.spec\.ts: .*no such server/),
    ]);
  });
});

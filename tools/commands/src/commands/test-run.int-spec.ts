import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { TestRun } from './test-run.js';

const errors = {
  comparison: `expect(Array(41).fill('sold')).toHaveLength(40)`,
  timeOut: 'await new Promise(() => {})',
  browserTimeOut: `throw Object.assign(new Error('locator.click: Timeout 30000ms exceeded.'), { name: 'TimeoutError' })`,
};

/** Test files whose tests fail only in their first run. */
const files = {
  'test/e2e/oversell.e2e-spec.ts': [errors.comparison],
  'test/e2e/payment.e2e-spec.ts': [errors.timeOut],
  'test/browser/console/scenes.drill-spec.ts': [errors.timeOut, errors.browserTimeOut],
  'test/browser/storefront/scenes.int-spec.ts': [errors.timeOut, errors.comparison],
};

const testThatFailsOnce = (error: string, number: number): string => `it('${number}', async () => {
  const [fs, mark] = [require('node:fs'), __filename + '.ran-${number}'];
  if (fs.existsSync(mark)) return;
  fs.writeFileSync(mark, '');
  ${error};
}, 50);`;

describe('a test command whose tests fail only in their first run', () => {
  const root = realpathSync(mkdtempSync(path.join(tmpdir(), 'floodgate-retry-')));
  const lines: string[] = [];
  let exitCode: number;

  beforeAll(async () => {
    symlinkSync(path.join(repositoryRoot(), 'node_modules'), path.join(root, 'node_modules'));
    const project = { displayName: 'unit', testMatch: ['**/*spec.ts'], transform: {} };
    writeFileSync(path.join(root, 'jest.config.json'), JSON.stringify(project));
    for (const [file, ofFile] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
      writeFileSync(path.join(root, file), ofFile.map(testThatFailsOnce).join('\n'));
    }
    const { signal } = new AbortController();
    const run = new TestRun({ args: [], note: (line) => void lines.push(line), stop: signal, hurry: signal });
    await run.jest({ root, kinds: ['unit'], urls: null, workersMax: 1, silent: true });
    exitCode = run.finish();
  });
  afterAll(() => rmSync(root, { recursive: true, force: true }));

  it('counts each failed comparison, and each time-out of a file that is not on the list', () => {
    expect([exitCode, lines.at(-1)]).toEqual([1, '2 passed, 4 failed']);
  });

  it('runs only a listed file again, only after time-outs, and names it in the summary', () => {
    expect(lines.filter((line) => line.includes('ran again'))).toEqual([
      expect.stringMatching(/^ran again: test\/browser\/console\/scenes\.drill-spec\.ts: .*timeout of 50 ms/),
    ]);
  });
});

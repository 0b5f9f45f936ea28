import { spawn, type ChildProcess } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { eventually } from '../../support/eventually.js';

const repository = path.resolve(import.meta.dirname, '../../..');
const reading = (file: string): string =>
  `import { readFileSync } from 'node:fs'; export default readFileSync(new URL('${file}', import.meta.url), 'utf8');`;
/** One file of each kind that runtime.mjs keeps between test files. */
const sources = {
  'libs/contracts/src/limit.ts': `export default 'right';`,
  'apps/gateway/src/sale.ts': `export default 'right';`,
  'apps/gateway/src/script.ts': reading('script.lua'),
  'apps/gateway/src/script.lua': 'right',
  'apps/gateway/src/openapi/openapi-document.ts': reading('sales.yaml'),
  'apps/gateway/src/openapi/sales.yaml': 'right',
  'apps/gateway/src/watched.spec.ts': `
    import { expect, it } from '@jest/globals';
    import limit from '../../../libs/contracts/src/limit.js';
    import document from './openapi/openapi-document.js';
    import sale from './sale.js';
    import script from './script.js';
    it('is right', () => expect([limit, document, sale, script].filter((one) => one !== 'right')).toEqual([]));`,
};

describe('jest --watchAll --runInBand, started without flags for Node', () => {
  const clone = realpathSync(mkdtempSync(path.join(tmpdir(), 'floodgate-watch-')));
  let jest: ChildProcess;
  let output = '';
  const write = (file: string, text: string): void => {
    mkdirSync(path.dirname(path.join(clone, file)), { recursive: true });
    writeFileSync(path.join(clone, file), text);
  };
  /** The output of the last run that has ended. One save can cause two runs, so a run may still be under way at the next save. */
  const lastRun = (): string => output.split('Ran all test suites').at(-2) ?? '';
  const patiently = { timeoutMs: 90_000 };

  beforeAll(async () => {
    for (const file of [
      'package.json',
      'jest.config.mjs',
      'rolldown.packages.config.mjs',
      'test/support/jest',
      'tools',
    ])
      cpSync(path.join(repository, file), path.join(clone, file), { recursive: true });
    symlinkSync(path.join(repository, 'node_modules'), path.join(clone, 'node_modules'));
    for (const [file, text] of Object.entries(sources)) write(file, text);
    const args = ['watched.spec', '--watchAll', '--runInBand', '--no-watchman', `--cacheDirectory=${clone}/cache`];
    jest = spawn(process.execPath, ['node_modules/jest/bin/jest.js', ...args], {
      cwd: clone,
      env: { PATH: process.env['PATH'] },
    });
    for (const stream of [jest.stdout!, jest.stderr!])
      stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    await eventually(() => {
      if (!lastRun().includes('PASS')) throw new Error(output);
    }, patiently);
  });
  afterAll(() => {
    jest?.kill('SIGKILL');
    rmSync(clone, { recursive: true, force: true, maxRetries: 3 });
  });

  it.each([
    ['apps/gateway/src/sale.ts', `throw new Error('broken'); export default 'right';`],
    ['libs/contracts/src/limit.ts', `throw new Error('broken'); export default 'right';`],
    ['apps/gateway/src/script.lua', 'broken'],
    ['apps/gateway/src/openapi/sales.yaml', 'broken'],
  ] as const)('fails after %s was broken, and passes after it was mended', async (file, broken) => {
    write(file, broken);
    await eventually(() => expect(lastRun()).toMatch(/FAIL[^]*broken/), patiently);
    write(file, sources[file]);
    await eventually(() => expect(lastRun()).toContain('PASS'), patiently);
  });
});

import { spawn, type ChildProcess } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';

import { eventually } from '../../support/eventually.js';

const tools = path.resolve(import.meta.dirname, '../../../tools');
/** A fake Nx, which copies each folder of `apps` into its staging folder. It does not end while the file `hold` exists. */
const nx = `
const fs = require('node:fs');
const only = process.argv.includes('--projects') ? process.argv.at(-1).split(',') : fs.readdirSync('apps');
for (const app of only) fs.cpSync('apps/' + app, 'dist/' + app + '.next', { recursive: true });
fs.appendFileSync('builds', 'x');
const timer = setInterval(() => fs.existsSync('hold') || clearInterval(timer), 10);
process.exitCode = fs.existsSync('fail') ? 1 : 0;
`;

let clone: string;
const inClone = (file: string): string => path.join(clone, file);
const read = (file: string): string => fs.readFileSync(inClone(file), 'utf8');
const remove = (file: string): void => fs.rmSync(inClone(file), { recursive: true, force: true });
function write(file: string, text = ''): void {
  fs.mkdirSync(path.dirname(inClone(file)), { recursive: true });
  fs.writeFileSync(inClone(file), text);
}
const builds = (): number => read('builds').length;
const filesOf = (folder: string): string[] => fs.readdirSync(inClone(folder), { recursive: true, encoding: 'utf8' });
const contentOf = (folder: string): string[][] => filesOf(folder).map((file) => [file, read(`${folder}/${file}`)]);
/** Changes whenever a file in the folder is written or replaced. */
const versionsOf = (folder: string): string[] =>
  filesOf(folder).map((file) => {
    const { ino, ctimeMs } = fs.statSync(inClone(`${folder}/${file}`));
    return `${file} ${ino} ${ctimeMs}`;
  });

function start(command: string): { child: ChildProcess; output: () => string; code: Promise<number | null> } {
  const child = spawn(process.execPath, [inClone('tools/bootstrap.mjs'), command], { env: {} });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
  return { child, output: () => output, code: new Promise((resolve) => child.once('close', resolve)) };
}
async function run(command: string): Promise<void> {
  const { code, output } = start(command);
  expect([await code, output()]).toEqual([0, expect.any(String)]);
}
/** Starts a build of a changed source, which does not end before `hold` is removed. */
async function heldBuild(): Promise<ReturnType<typeof start>> {
  write('apps/order/main.js', 'new');
  write('hold');
  const held = start('up');
  await eventually(() => expect(builds()).toBe(2));
  return held;
}

beforeEach(async () => {
  clone = fs.mkdtempSync(path.join(tmpdir(), 'floodgate-build-'));
  for (const name of ['bootstrap.mjs', 'bootstrap-build.mjs', 'bootstrap-rules.mjs'])
    fs.cpSync(path.join(tools, name), inClone(`tools/${name}`));
  for (const file of ['package-lock.json', 'node_modules/.package-lock.json']) write(file, '{"packages": {}}');
  write('package.json', '{"engines": {"node": ">=26"}}');
  write('node_modules/nx/package.json', '{"bin": {"nx": "nx.js"}}');
  write('node_modules/nx/nx.js', nx);
  write('apps/tools/main.js');
  write('apps/order/main.js', 'old');
  write('apps/order/take.sql', 'select');
  await run('build');
});
afterEach(() => remove('.'));

describe('the build before a command', () => {
  it('does not start on a Node that is older than package.json requires', async () => {
    write('package.json', '{"engines": {"node": ">=999"}}');
    const { code, output } = start('build');
    expect([await code, output()]).toEqual([
      1,
      `floodgate: Node ${process.versions.node} is too old: 999 or newer is needed\n`,
    ]);
  });

  it('does not start Nx or touch dist if only tests, docs and file times have changed', async () => {
    const before = versionsOf('dist');
    write('apps/order/main.js', 'old');
    write('apps/order/main.spec.ts');
    write('docs/page.md');
    await run('up');
    await run('down');
    expect([builds(), versionsOf('dist')]).toEqual([1, before]);
  });

  it('follows each change of a source or of dist, and leaves the other projects alone', async () => {
    const before = versionsOf('dist/tools');
    const changes = [
      () => write('apps/order/main.js', 'new'),
      () => fs.renameSync(inClone('apps/order/take.sql'), inClone('apps/order/give.sql')),
      () => write('dist/order/main.js', 'ne'),
      () => remove('dist/order'),
      () => write('dist/built.json', '{"sour'),
    ];
    for (const [index, change] of changes.entries()) {
      change();
      await run('build');
      expect([builds(), contentOf('dist/order')]).toEqual([index + 2, contentOf('apps/order')]);
    }
    expect(versionsOf('dist/tools')).toEqual(before);
  });

  it('builds the services for `up` after `down` has built only the tools', async () => {
    write('apps/order/main.js', 'new');
    await run('down');
    expect(read('dist/order/main.js')).toBe('old');
    await run('up');
    expect(read('dist/order/main.js')).toBe('new');
  });

  it('keeps the old files if it fails', async () => {
    write('apps/order/main.js', 'new');
    write('fail');
    expect([await start('up').code, read('dist/order/main.js')]).toEqual([1, 'old']);
  });

  it('runs once for two commands at the same time, and keeps the old files until it ends', async () => {
    const first = await heldBuild();
    const second = start('up');
    await eventually(() => expect(second.output()).toContain(`another command (process ${first.child.pid})`));
    expect(read('dist/order/main.js')).toBe('old');
    remove('hold');
    expect([await first.code, await second.code, builds(), read('dist/order/main.js')]).toEqual([0, 0, 2, 'new']);
  });

  it('does not wait for a command that was killed', async () => {
    const first = await heldBuild();
    first.child.kill('SIGKILL');
    remove('hold');
    await first.code;
    await run('build');
    expect(read('dist/order/main.js')).toBe('new');
  });

  it('runs again if a source changed while it ran', async () => {
    const first = await heldBuild();
    write('apps/order/main.js', 'newer');
    remove('hold');
    await first.code;
    await run('build');
    expect(read('dist/order/main.js')).toBe('newer');
  });
});

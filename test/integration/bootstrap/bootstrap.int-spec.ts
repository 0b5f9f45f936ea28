import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';

import { eventually } from '../../support/eventually.js';

const tools = path.resolve(import.meta.dirname, '../../../tools');
/** A fake npm. It writes its working folder and process id to a file, and ignores SIGINT and SIGTERM, like npm while it cleans up. */
const npm = `
const { writeFileSync } = require('node:fs');
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => undefined);
writeFileSync(process.env.NPM_RAN, JSON.stringify({ cwd: process.cwd(), pid: process.pid }));
if (process.env.NPM_FAILS) process.exit(1);
setInterval(() => undefined, 1000);
`;

let parent: string;
const inside = (...parts: string[]): string => path.join(parent, ...parts);
beforeEach(() => {
  parent = mkdtempSync(path.join(tmpdir(), 'floodgate-bootstrap-'));
  mkdirSync(inside('clone', 'tools'), { recursive: true });
  mkdirSync(inside('elsewhere'));
  for (const name of ['bootstrap.mjs', 'bootstrap-build.mjs', 'bootstrap-rules.mjs'])
    cpSync(path.join(tools, name), inside('clone', 'tools', name));
  writeFileSync(inside('clone', 'package-lock.json'), '{"packages": {"node_modules/a": {"version": "1.0.0"}}}');
  cpSync(path.join(tools, '../package.json'), inside('clone', 'package.json'));
  writeFileSync(inside('npm.js'), npm);
});
afterEach(() => rmSync(parent, { recursive: true, force: true }));

/** Calls the clone's bootstrap.mjs from another folder. */
function bootstrap(env: Record<string, string> = {}): { child: ChildProcess; ended: Promise<[number | null, string]> } {
  const child = spawn(process.execPath, [inside('clone', 'tools', 'bootstrap.mjs'), 'up'], {
    cwd: inside('elsewhere'),
    env: { PATH: process.env['PATH'] ?? '', npm_execpath: inside('npm.js'), NPM_RAN: inside('ran.json'), ...env },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let errors = '';
  child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()));
  return { child, ended: new Promise((resolve) => child.once('close', (code) => resolve([code, errors]))) };
}
const npmRan = (): { cwd: string; pid: number } => JSON.parse(readFileSync(inside('ran.json'), 'utf8'));

describe('floodgate', () => {
  it.each(['start', 'up', 'down'])('explains %s without starting anything', (command) => {
    const { status, stdout } = spawnSync(process.execPath, [path.join(tools, 'floodgate.mjs'), command, '--help'], {
      encoding: 'utf8',
    });
    expect([status, stdout]).toEqual([0, expect.stringMatching(new RegExp(`^Usage: floodgate ${command}\\s`))]);
  });
});

describe('bootstrap.mjs', () => {
  it('installs packages in its own clone, not in the folder of the caller', async () => {
    const [code, errors] = await bootstrap({ NPM_FAILS: 'yes' }).ended;
    expect([code, errors]).toEqual([1, 'floodgate: npm ci failed (exit 1)\n']);
    expect(npmRan().cwd).toBe(inside('clone'));
  });

  it('ends at once after Ctrl-C during the installation', async () => {
    const { child, ended } = bootstrap();
    const { pid } = await eventually(npmRan);
    child.kill('SIGINT');
    const [code, errors] = await ended;
    expect([code, errors]).toEqual([130, expect.stringContaining('interrupted while installing packages')]);
    expect(existsSync(`/proc/${pid}/cwd`)).toBe(false);
  });
});

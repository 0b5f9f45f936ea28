import { execFile, spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';

import { repositoryRoot } from '../../tools/local-platform/src/config.js';
import { machineCertificates } from '../support/servers/machine-certificates.js';
import { newJpeg } from '../support/samples/picture-upload.js';

const run = promisify(execFile);
const parent = mkdtempSync(path.join(tmpdir(), 'floodgate-package-'));
const project = path.join(parent, 'project');
const home = path.join(parent, 'home');
/** The environment of a user who has no data of Floodgate, with this machine's settings for the npm registry and its certificates. */
const env = {
  PATH: process.env['PATH'] ?? '',
  HOME: home,
  NPM_CONFIG_USERCONFIG: path.join(homedir(), '.npmrc'),
  ...(machineCertificates === undefined ? {} : { NODE_EXTRA_CA_CERTS: machineCertificates }),
};
const megabyte = 2 ** 20;

const npm = (args: readonly string[], cwd = project): Promise<{ stdout: string; stderr: string }> =>
  run('npm', [...args], { cwd, env, maxBuffer: 16 * megabyte });

/** Runs the installed command as a user does. */
function floodgate(...args: string[]): Promise<{ exit: number | null; output: string }> {
  const child = spawn('npx', ['--no-install', 'floodgate', ...args], { cwd: project, env });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
  return new Promise((resolve) => child.once('close', (exit) => resolve({ exit, output })));
}

const packed = (name: string): string =>
  path.join(
    parent,
    readdirSync(parent).find((one) => one.startsWith(name) && one.endsWith('.tgz'))!,
  );

/** Copies this clone without what is made in it: `npm run package` builds the services, and other drills start those of this clone. */
function copyOfClone(): string {
  const copy = path.join(parent, 'clone');
  const made = ['.floodgate', '.git', '.nx', 'dist', 'node_modules'];
  cpSync(repositoryRoot(), copy, { recursive: true, filter: (name) => !made.includes(path.basename(name)) });
  symlinkSync(path.join(repositoryRoot(), 'node_modules'), path.join(copy, 'node_modules'));
  return copy;
}

let file: string;
let installed: { stdout: string; stderr: string };
beforeAll(async () => {
  for (const dir of [project, home]) mkdirSync(dir);
  await npm(['--prefix', copyOfClone(), 'run', 'package'], parent); // Writes the file into the caller's folder.
  file = packed('floodgate-0');
  await npm(['init', '--yes']);
  installed = await npm(['install', '--no-audit', '--no-fund', file]);
}, 600_000);
afterAll(async () => {
  await floodgate('down');
  rmSync(parent, { recursive: true, force: true });
}, 120_000);

describe('promise: the npm package runs the platform in an empty folder', () => {
  it('is smaller than seven megabytes, and needs no package but Node and sharp', () => {
    expect(statSync(file).size).toBeLessThan(7 * megabyte);
    const packages = readdirSync(path.join(project, 'node_modules')).filter((name) => !name.startsWith('.'));
    expect(packages).toEqual(['@img', 'detect-libc', 'floodgate', `node-linux-${process.arch}`, 'semver', 'sharp']);
    expect(installed.stderr).not.toMatch(/warn/i); // For example about the version of Node.
  });

  it.each([
    ['the first time', []],
    ['again, with another scenario', ['--scenario', 'one-unit']],
  ])(
    'plays the demo without errors, %s',
    async (_, options) => {
      const { exit, output } = await floodgate('start', '--once', ...options);
      expect([exit, exit === 0 ? '' : output]).toEqual([0, '']);
    },
    400_000,
  );

  it('takes a picture, and keeps the data in the home folder, where npm ci does not delete it', async () => {
    expect((await floodgate('up', '--detach')).exit).toBe(0);
    const listed = await floodgate('sale', 'list', '--json'); // The command finds the running platform without an address.
    expect([listed.exit, JSON.parse(listed.output)]).toEqual([0, { items: [], more: false }]);
    writeFileSync(path.join(project, 'shoe.jpg'), newJpeg());
    expect(await floodgate('pictures', 'upload', 'shoe.jpg')).toMatchObject({ exit: 0 });
    expect((await floodgate('down')).exit).toBe(0);
    await npm(['ci', '--no-audit', '--no-fund']);
    const data = path.join(home, '.local', 'share', 'floodgate');
    expect(existsSync(path.join(data, 'postgres', 'data', 'PG_VERSION'))).toBe(true);
    expect(existsSync(path.join(project, 'node_modules', 'floodgate', '.floodgate'))).toBe(false);
  }, 400_000);
});

it('promise: the packed client works in a project of its own, in Node and with types', async () => {
  const shop = path.join(parent, 'shop');
  mkdirSync(shop);
  await npm(['init', '--yes'], shop);
  await npm(['install', '--offline', '--no-audit', '--no-fund', packed('floodgate-client')], shop);
  const program = `import { createClient, openSale } from '@floodgate/client';
    const phase: 'loading' | 'wrong' = openSale(createClient({ url: 'http://localhost' }), 'S1').view.phase;
    console.log(phase);`;
  writeFileSync(path.join(shop, 'page.mts'), program);
  const { stdout } = await run(process.execPath, ['page.mts'], { cwd: shop });
  expect(stdout).toBe('loading\n');
  const tsc = path.join(repositoryRoot(), 'node_modules/typescript/bin/tsc');
  const checked = run(process.execPath, [tsc, '--noEmit', '--strict', '--module', 'nodenext', 'page.mts'], {
    cwd: shop,
  });
  await expect(checked).rejects.toMatchObject({ stdout: expect.stringMatching(/^page\.mts\(2,.*TS2322/) });
});

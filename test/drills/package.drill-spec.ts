/**
 * @seconds 740
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';

import { repositoryRoot } from '../../tools/local-platform/src/config.js';
import { machineCertificates } from '../support/servers/machine-certificates.js';
import { newJpeg } from '../support/samples/picture-upload.js';

const run = promisify(execFile);
const root = repositoryRoot();
const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
const parent = mkdtempSync(path.join(tmpdir(), 'floodgate-package-'));
const home = path.join(parent, 'home');
/**
 * The environment of a user who has no data of Floodgate, and neither the Node nor the tools of this clone. npm has this machine's
 * settings, cache and certificates.
 */
const env = {
  PATH: (process.env['PATH'] ?? '')
    .split(':')
    .filter((folder) => !folder.startsWith(root + path.sep))
    .join(':'),
  HOME: home,
  NPM_CONFIG_USERCONFIG: path.join(homedir(), '.npmrc'),
  NPM_CONFIG_CACHE: path.join(homedir(), '.npm'),
  ...(machineCertificates === undefined ? {} : { NODE_EXTRA_CA_CERTS: machineCertificates }),
};
const megabyte = 2 ** 20;
const quietly = ['--no-audit', '--no-fund'];
const packed = (name: string): string => path.join(parent, `${name}-${version}.tgz`);

/** A user's project, which is empty at first. */
class Project {
  readonly folder: string;

  constructor(name: string) {
    this.folder = path.join(parent, name);
    mkdirSync(this.folder);
    writeFileSync(path.join(this.folder, 'package.json'), '{ "private": true }');
  }

  npm(...args: string[]): Promise<{ stdout: string; stderr: string }> {
    return run('npm', [...args, ...quietly], { cwd: this.folder, env, maxBuffer: 16 * megabyte });
  }

  /** Runs the installed command as a user does. @throws with its output if it fails */
  async floodgate(...args: string[]): Promise<string> {
    const child = spawn('npx', ['--no-install', 'floodgate', ...args], { cwd: this.folder, env });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    const [code] = await once(child, 'close');
    if (code !== 0) throw new Error(`floodgate ${args.join(' ')} ended with ${code}:\n${output}`);
    return output.trim();
  }
}

beforeAll(async () => {
  mkdirSync(home);
  // The clone is built already, so this only writes the two files into the caller's folder.
  await run('npm', ['--prefix', root, 'run', 'package'], { cwd: parent, env });
}, 600_000);
afterAll(() => rmSync(parent, { recursive: true, force: true }));

describe('promise: the packed file runs the platform in an empty folder', () => {
  const project = new Project('packed');
  let installed: { stderr: string };
  beforeAll(async () => {
    installed = await project.npm('install', packed('floodgate'));
  });
  afterAll(() => project.floodgate('down'));

  it('is smaller than seven megabytes, and needs no package but sharp', () => {
    expect(statSync(packed('floodgate')).size).toBeLessThan(7 * megabyte);
    const packages = readdirSync(path.join(project.folder, 'node_modules')).filter((name) => !name.startsWith('.'));
    expect(packages).toEqual(['@img', 'detect-libc', 'floodgate', 'semver', 'sharp']);
    expect(installed.stderr).not.toMatch(/warn/i); // For example about the version of Node.
  });

  it('prints its version, and plays the demo without errors', async () => {
    expect(await project.floodgate('--version')).toBe(version);
    expect(await project.floodgate('start', '--once')).toContain('everything is stopped');
  }, 400_000);

  it('takes a picture, and keeps the data in the home folder, where npm ci does not delete it', async () => {
    await project.floodgate('up', '--detach');
    // The command finds the running platform without an address.
    expect(JSON.parse(await project.floodgate('sale', 'list', '--json'))).toEqual({ items: [], more: false });
    writeFileSync(path.join(project.folder, 'shoe.jpg'), newJpeg());
    await project.floodgate('pictures', 'upload', 'shoe.jpg');
    await project.floodgate('down');
    await project.npm('ci');
    const data = path.join(home, '.local', 'share', 'floodgate');
    expect(existsSync(path.join(data, 'postgres', 'data', 'PG_VERSION'))).toBe(true);
    expect(existsSync(path.join(project.folder, 'node_modules', 'floodgate', '.floodgate'))).toBe(false);
  }, 400_000);
});

// npm clones the last commit, installs its packages, and builds it. So changes that are not committed are not tested.
describe('promise: the git address runs the platform in an empty folder', () => {
  const project = new Project('git');

  it('installs, and prints its version', async () => {
    await project.npm('install', `git+${pathToFileURL(root).href}`);
    expect(await project.floodgate('--version')).toBe(version);
  }, 900_000);

  it('plays another scenario, beside the data of the first installation', async () => {
    expect(await project.floodgate('start', '--once', '--scenario', 'one-unit')).toContain('everything is stopped');
  }, 400_000);
});

it('promise: the packed client works in a project of its own, in Node and with types', async () => {
  const project = new Project('shop');
  const shop = project.folder;
  await project.npm('install', '--offline', packed('floodgate-client'));
  const program = `import { createClient, openSale } from '@floodgate/client';
    const phase: 'loading' | 'wrong' = openSale(createClient({ url: 'http://localhost' }), 'S1').view.phase;
    console.log(phase);`;
  writeFileSync(path.join(shop, 'page.mts'), program);
  const { stdout } = await run(process.execPath, ['page.mts'], { cwd: shop });
  expect(stdout).toBe('loading\n');
  const tsc = path.join(root, 'node_modules/.bin/tsc');
  const checked = run(process.execPath, [tsc, '--noEmit', '--strict', '--module', 'nodenext', 'page.mts'], {
    cwd: shop,
  });
  await expect(checked).rejects.toMatchObject({ stdout: expect.stringMatching(/^page\.mts\(2,.*TS2322/) });
});

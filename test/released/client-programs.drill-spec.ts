/**
 * @seconds 20
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { repositoryRoot } from '../../tools/local-platform/src/config.js';
import { installClient } from '../support/shops/shop.js';
import { releases } from './released-data.js';

const root = repositoryRoot();
const firstStable = 'b19db84';
const tsconfig = {
  extends: './apps/storefront/tsconfig.json',
  compilerOptions: { noEmit: true, composite: false, incremental: true, rootDir: '.', lib: ['es2025', 'dom'] },
  include: ['apps/storefront/src'],
  exclude: ['**/*.spec.*'],
};

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'floodgate-programs-'));
  symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'));
});
afterAll(() => rmSync(folder, { recursive: true }));

// A storefront is the largest program written for its release's client, and has dozens of its own text tables.
it.each(releases.slice(releases.indexOf(firstStable)))(
  'the storefront of release %s compiles against the packed client',
  async (release) => {
    const cwd = path.join(folder, release);
    mkdirSync(cwd);
    writeFileSync(path.join(cwd, 'package.json'), '{ "private": true, "type": "module" }');
    writeFileSync(path.join(cwd, 'tsconfig.json'), JSON.stringify(tsconfig));
    await installClient(cwd);
    const sources = ['apps/storefront', 'libs/pages', 'libs/contracts', 'tsconfig.base.json'];
    execFileSync('git', ['archive', '--output', path.join(cwd, 'src.tar'), release, ...sources], { cwd: root });
    execFileSync('tar', ['-xf', 'src.tar'], { cwd });
    for (const name of ['pages', 'contracts'])
      symlinkSync(path.join(cwd, 'libs', name), path.join(cwd, 'node_modules/@floodgate', name));

    const { status, stdout } = spawnSync(path.join(root, 'node_modules/.bin/tsc'), { cwd, encoding: 'utf8' });
    expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  },
);

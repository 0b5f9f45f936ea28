import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';

const root = path.resolve(import.meta.dirname, '../..');

describe('the build of the pages', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'page-build-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  it('names no path of the machine, whatever NODE_ENV says', () => {
    const vite = path.join(root, 'node_modules/vite/bin/vite.js');
    const env = { ...process.env, NODE_ENV: 'development', BUILD_DIR: folder };
    execFileSync(process.execPath, [vite, 'build', 'apps/storefront'], { cwd: root, env, stdio: 'pipe' });

    const scripts = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.js'));
    expect(scripts).not.toEqual([]);
    const withPaths = scripts.filter((name) => readFileSync(path.join(folder, name), 'utf8').includes(`${root}/apps/`));
    expect(withPaths).toEqual([]);
  });
});

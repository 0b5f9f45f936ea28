import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { root } from '../architecture/source.js';

/** A small repository with the real release.mjs, and fakes of the programs that it calls. */
const fakes: Record<string, string> = {
  'package.json': '{ "name": "floodgate", "version": "1.0.0", "type": "module" }',
  '.gitignore': 'dist\nnode_modules\nchecked\n',
  'k8s/chart/Chart.yaml': 'version: 1.0.0\nappVersion: 1.0.0\n',
  'k8s/overlays/prod/kustomization.yaml': 'images: []\n',
  'node_modules/npm': '#!/bin/sh\n[ "$*" = "run release-check" ] && git rev-parse HEAD >> checked && eval "$CHECK"\n',
  'deploy/images.mjs': `import { writeFileSync } from 'node:fs';
    writeFileSync(process.argv[process.argv.indexOf('--manifests') + 1], 'digests');`,
  'tools/bootstrap.mjs': `import { writeFileSync } from 'node:fs';
    writeFileSync(process.env.INIT_CWD + '/packed.tgz', '');`,
};

let clone: string;
const read = (file: string): string => readFileSync(path.join(clone, file), 'utf8');
/** Without the user's settings of Git, such as signing. */
const environment = (): NodeJS.ProcessEnv => ({ PATH: `${clone}/node_modules:${process.env['PATH']}`, HOME: clone });
const git = (...args: string[]): string =>
  execFileSync('git', args, { cwd: clone, env: environment(), encoding: 'utf8' }).trim();
const release = (args: string, env: Record<string, string> = {}) =>
  spawnSync(process.execPath, ['deploy/release.mjs', ...args.split(' ')], {
    cwd: clone,
    env: { ...environment(), ...env },
    encoding: 'utf8',
  });

beforeEach(() => {
  clone = mkdtempSync(path.join(tmpdir(), 'floodgate-release-'));
  for (const [file, text] of Object.entries(fakes)) {
    mkdirSync(path.dirname(path.join(clone, file)), { recursive: true });
    writeFileSync(path.join(clone, file), text, { mode: 0o755 });
  }
  for (const file of ['deploy/release.mjs', 'deploy/version.mjs'])
    cpSync(path.join(root, file), path.join(clone, file));
  git('init', '--quiet', '--initial-branch=main');
  git('config', 'user.name', 'Test');
  git('config', 'user.email', 'test@example.com');
  git('add', '.');
  git('commit', '--message', 'feat: an early feature');
});
afterEach(() => rmSync(clone, { recursive: true }));

describe('npm run release', () => {
  it('tags the checked commit, packs it, and lists no commits in the notes of the first release', () => {
    const commit = git('rev-parse', 'HEAD');
    const { status, stdout } = release('1.0.0 registry.example.com/floodgate');
    expect([status, stdout]).toEqual([0, expect.stringContaining('dist/release/packed.tgz')]);
    expect([read('checked').trim(), git('rev-parse', 'v1.0.0^{commit}')]).toEqual([commit, commit]);
    expect(git('status', '--porcelain')).toBe('');
    expect(read('dist/release/notes.txt')).not.toContain('an early feature');
  });

  it('commits another version before the check, and goes on with that commit after a failed check', () => {
    git('tag', 'v1.0.0');
    git('commit', '--allow-empty', '--message', 'fix: a later mend');
    expect(release('1.1.0', { CHECK: 'false' }).status).toBe(1);
    expect([git('tag'), existsSync(path.join(clone, 'dist'))]).toEqual(['v1.0.0', false]);

    expect(release('1.1.0').status).toBe(0);
    const tagged = git('rev-parse', 'v1.1.0^{commit}');
    expect(read('checked')).toBe(`${tagged}\n${tagged}\n`);
    expect(git('show', 'v1.1.0:k8s/chart/Chart.yaml')).toBe('version: 1.1.0\nappVersion: 1.1.0');
    expect(read('dist/release/notes.txt')).toBe('Corrected:\n- a later mend\n');
  });

  it.each([
    ['a commit during the check', '1.0.0', { CHECK: 'git commit --allow-empty --message other' }, 'has changed'],
    ['an edit during the check', '1.0.0', { CHECK: 'echo >> package.json' }, 'has changed'],
    ['a wrong form of the version', 'v1.0', {}, 'name the version'],
  ])('makes no tag after %s', (_what, version, env, message) => {
    expect(release(version, env)).toMatchObject({ status: 1, stderr: expect.stringContaining(message) });
    expect(git('tag')).toBe('');
  });

  it('leaves the files as they were if it cannot commit the version', () => {
    writeFileSync(path.join(clone, '.git/hooks/pre-commit'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    expect(release('1.1.0').status).toBe(1);
    expect([git('status', '--porcelain'), git('rev-list', '--count', 'HEAD')]).toEqual(['', '1']);
  });
});

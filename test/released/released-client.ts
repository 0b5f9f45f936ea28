import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { compileFunction } from 'node:vm';
import type * as Library from '@floodgate/client';
import { repositoryRoot } from '../../tools/local-platform/src/config.js';

const run = promisify(execFile);

/** Bundles the client of a release from the repository's history. It is typed as today's, so only call what both have. */
export async function loadReleasedClient(release: string): Promise<typeof Library> {
  const root = repositoryRoot();
  const cwd = mkdtempSync(path.join(tmpdir(), 'floodgate-client-'));
  try {
    await run('git', ['archive', '--output', path.join(cwd, 'src.tar'), `${release}:libs/client/src`], { cwd: root });
    await run('tar', ['-xf', 'src.tar'], { cwd });
    symlinkSync(path.join(root, 'node_modules'), path.join(cwd, 'node_modules'));
    const rolldown = path.join(root, 'node_modules/rolldown/bin/cli.mjs');
    await run(
      process.execPath,
      [rolldown, 'index.ts', '--format', 'cjs', '--no-codeSplitting', '--file', 'bundle.cjs'],
      { cwd },
    );
    const exports = {} as typeof Library;
    compileFunction(readFileSync(path.join(cwd, 'bundle.cjs'), 'utf8'), ['exports'])(exports);
    return exports;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

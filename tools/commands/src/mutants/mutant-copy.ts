import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { exitCodeOf, spawnOwned } from '@floodgate/local-platform/process/owned-process.js';
import { toolEnvironment } from '../commands/tool-run.js';
import { mutate, type Mutant } from './mutant.js';

const notCopied = new Set(['node_modules', 'dist', '.git', '.nx', '.floodgate', 'coverage']);
const workspace = '@floodgate';

/** A copy of the sources that can be changed. Installed packages are links to the original's. */
export class MutantCopy {
  readonly root = mkdtempSync(path.join(tmpdir(), 'floodgate-mutants-'));

  private isBuilt = false;

  constructor(original: string) {
    cpSync(original, this.root, { recursive: true, filter: (file) => !notCopied.has(path.basename(file)) });
    this.linkPackages(path.join(original, 'node_modules'), path.join(this.root, 'node_modules'));
    // Some tests build services, which load the bundled packages from dist/packages.
    mkdirSync(path.join(this.root, 'dist'));
    symlinkSync(path.join(original, 'dist', 'packages'), path.join(this.root, 'dist', 'packages'));
  }

  /** Applies the mutant while `use` runs. */
  async with<T>(mutant: Mutant, use: () => Promise<T>): Promise<T> {
    const file = path.join(this.root, mutant.file);
    const text = readFileSync(file, 'utf8');
    writeFileSync(file, mutate(text, mutant));
    try {
      return await use();
    } finally {
      writeFileSync(file, text);
    }
  }

  /** Builds the copy as it is now, for tests that start the platform. Returns the output of a failed build, otherwise null. */
  async build(stop: AbortSignal): Promise<string | null> {
    // The build would write through the link, into the original.
    if (!this.isBuilt) rmSync(path.join(this.root, 'dist', 'packages'));
    this.isBuilt = true;
    const logFile = path.join(this.root, 'dist', 'build.log');
    writeFileSync(logFile, '');
    // Unlike `build`, `prepare` never installs packages, which are links here.
    const args = [path.join(this.root, 'tools', 'bootstrap.mjs'), 'prepare'];
    const child = spawnOwned({ command: process.execPath, args, env: toolEnvironment(), cwd: this.root, logFile });
    return (await exitCodeOf(child, stop)) === 0 ? null : readFileSync(logFile, 'utf8');
  }

  remove(): void {
    rmSync(this.root, { recursive: true, force: true });
  }

  /** Links each package separately, because the workspace's own packages must be the copies. */
  private linkPackages(from: string, to: string): void {
    mkdirSync(path.join(to, workspace), { recursive: true });
    for (const name of readdirSync(from))
      if (name !== workspace) symlinkSync(path.join(from, name), path.join(to, name));
    for (const name of readdirSync(path.join(from, workspace)))
      symlinkSync(readlinkSync(path.join(from, workspace, name)), path.join(to, workspace, name));
  }
}

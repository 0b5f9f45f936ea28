import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

const repository = path.resolve(import.meta.dirname, '../../..');

/** The parts of the repository that Jest needs in order to start. */
export const jestSetup: readonly string[] = [
  'package.json',
  'jest.config.mjs',
  'rolldown.packages.config.mjs',
  'test/support/jest',
  'tools',
];

/** A temporary folder with the installed packages, copies of some of the repository's files, and a test's own sources. */
export class ScratchProject {
  readonly root = realpathSync(mkdtempSync(path.join(tmpdir(), 'floodgate-scratch-')));

  constructor(copied: readonly string[], sources: Record<string, string>) {
    for (const file of copied) cpSync(path.join(repository, file), path.join(this.root, file), { recursive: true });
    symlinkSync(path.join(repository, 'node_modules'), path.join(this.root, 'node_modules'));
    for (const [file, text] of Object.entries(sources)) this.write(file, text);
  }

  write(file: string, text: string): void {
    mkdirSync(path.dirname(path.join(this.root, file)), { recursive: true });
    writeFileSync(path.join(this.root, file), text);
  }

  remove(): void {
    rmSync(this.root, { recursive: true, force: true, maxRetries: 3 });
  }
}

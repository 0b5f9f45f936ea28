import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { exitCodeOf, spawnOwned } from '@floodgate/local-platform/process/owned-process.js';
import type { CommandContext } from './command.js';
import { toolEnvironment } from './tool-run.js';

/** Writes the pages and the code that are generated from tables in the sources, and names each file that it changes. */
export async function docsCommand({ stop }: CommandContext): Promise<number> {
  const child = spawnOwned({
    command: process.execPath,
    args: ['--conditions=@floodgate/source', 'test/support/generators/write.mjs'],
    env: toolEnvironment(),
    cwd: repositoryRoot(),
  });
  return (await exitCodeOf(child, stop)) === 0 ? 0 : 1;
}

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { exitCodeOf, spawnOwned } from '@floodgate/local-platform/process/owned-process.js';
import type { CommandContext } from './command.js';
import { toolEnvironment } from './tool-run.js';
import { serversAtHand, withServers } from './with-servers.js';

/** Writes the pages and the code that are generated from tables in the sources, and names each file that it changes. */
export function docsCommand(context: CommandContext): Promise<number> {
  return withServers(context, serversAtHand(), async (ready) => {
    const child = spawnOwned({
      command: process.execPath,
      args: ['--conditions=@floodgate/source', 'test/support/generators/write.mjs'],
      env: { ...toolEnvironment(), TEST_DATABASE_URL: (await ready()).postgres },
      cwd: repositoryRoot(),
    });
    return (await exitCodeOf(child, context.stop)) === 0 ? 0 : 1;
  });
}

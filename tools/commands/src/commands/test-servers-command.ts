import { once } from 'node:events';

import { aborted, type CommandContext } from './command.js';
import { serverVariables } from './jest-run.js';
import { removeDeadTestDirs, serversAtHand, withServers } from './with-servers.js';

/**
 * Finds or starts the servers for a plain `jest` (test/support/jest/runner.mjs), and prints their variables as a line of
 * JSON. It ends when its input closes, so also if Jest is killed.
 */
export async function testServersCommand(context: CommandContext): Promise<number> {
  removeDeadTestDirs();
  const stop = new AbortController();
  void Promise.race([once(process.stdin.resume(), 'end'), aborted(context.stop)]).then(() => stop.abort());
  await withServers({ ...context, stop: stop.signal }, serversAtHand(), async (ready) => {
    const urls = await ready();
    if (!stop.signal.aborted) context.note(JSON.stringify(serverVariables(urls)));
    await aborted(stop.signal);
  });
  process.stdin.destroy();
  return 0;
}

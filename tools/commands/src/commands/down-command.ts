import { rmSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { setTimeout as delay } from 'node:timers/promises';

import { returnToFirstRelease } from '@floodgate/local-platform/infra/released-data.js';
import { isRunning, killIfRunning } from '@floodgate/local-platform/process/process-identity.js';
import { floodgateDir, runFilePath } from '@floodgate/local-platform/supervisor/clone-platform.js';
import { Ownership } from '@floodgate/local-platform/supervisor/ownership.js';
import type { CommandContext } from './command.js';

/** The sum of the supervisor's time limits for stopping its processes. */
const stopWithinMs = 120_000;
const pollMs = 100;

/**
 * Stops the platform of this clone and keeps its data. Succeeds also if nothing runs. With `--first-release` it then puts the
 * database where the first release finds it.
 */
export async function downCommand({ args, note }: CommandContext): Promise<number> {
  const { values } = parseArgs({ args: [...args], options: { 'first-release': { type: 'boolean' } } });
  await stopPlatform(note);
  if (!values['first-release']) return 0;
  const place = returnToFirstRelease(floodgateDir());
  note(place === null ? 'the first release finds the data where it is' : `the database is in ${place} now`);
  return 0;
}

async function stopPlatform(note: (line: string) => void): Promise<void> {
  const ownership = new Ownership(floodgateDir());
  const supervisor = ownership.current();
  if (!supervisor) {
    const ended = ownership.clearStale();
    rmSync(runFilePath(), { force: true });
    note(ended > 0 ? `nothing was up; ended ${ended} processes that a killed supervisor had left` : 'nothing is up');
    return;
  }
  note(`stopping the platform (supervisor ${supervisor.pid})`);
  process.kill(supervisor.pid, 'SIGTERM');
  const deadline = Date.now() + stopWithinMs;
  while (isRunning(supervisor)) {
    if (Date.now() > deadline) {
      note('it did not stop in time; killing it');
      killIfRunning(supervisor);
      await delay(pollMs);
      ownership.clearStale();
      break;
    }
    await delay(pollMs);
  }
  rmSync(runFilePath(), { force: true });
  note('everything is stopped; your data is kept');
}

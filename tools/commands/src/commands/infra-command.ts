import { rmSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';

import { infraFilePath } from '@floodgate/local-platform/infra/infra-file.js';
import { writeFileAtomically } from '@floodgate/local-platform/process/atomic-file.js';
import { identify } from '@floodgate/local-platform/process/process-identity.js';
import { floodgateDir } from '@floodgate/local-platform/supervisor/clone-platform.js';
import { Ownership } from '@floodgate/local-platform/supervisor/ownership.js';
import { aborted, type CommandContext } from './command.js';
import { alreadyUp } from './up-command.js';
import { privateServers } from './with-servers.js';

/**
 * Runs only the three private servers, in the foreground: for single integration tests, or with `--data` those of `npm run up` with
 * their data, for a backup or an upgrade of Postgres.
 */
export async function infraCommand({ args, stop, note }: CommandContext): Promise<number> {
  const { values } = parseArgs({ args: [...args], options: { data: { type: 'boolean' } } });
  if (!values.data) return await runServers(path.join(floodgateDir(), 'infra'), infraFilePath(), { stop, note });
  const ownership = new Ownership(floodgateDir());
  if (ownership.acquire() === 'taken') throw new Error(alreadyUp());
  try {
    // Not the file above, because tests use the servers that it names, and would change this data.
    return await runServers(floodgateDir(), path.join(floodgateDir(), 'servers.json'), { stop, note });
  } finally {
    ownership.release();
  }
}

async function runServers(
  stateDir: string,
  file: string,
  { stop, note }: Pick<CommandContext, 'stop' | 'note'>,
): Promise<number> {
  const infra = privateServers(stateDir, note, (event, { spec }, detail) => note(`${spec.name} ${event} (${detail})`));
  try {
    await Promise.race([infra.start(), aborted(stop)]);
    if (stop.aborted) return 0;
    const { redis, rabbitmq, postgres } = infra.urls;
    const content = { redisUrl: redis, amqpUrl: rabbitmq, databaseUrl: postgres, owner: identify(process.pid) };
    writeFileAtomically(file, `${JSON.stringify(content, null, 2)}\n`);
    note(`addresses are in ${file}; Ctrl-C stops the servers`);
    await aborted(stop);
    return 0;
  } finally {
    rmSync(file, { force: true });
    await infra.stop();
  }
}

import { commandHelp, helpLines } from './command-help.js';
import { auditCommand } from './commands/audit-command.js';
import { botsCommand } from './commands/bots-command.js';
import { codesCommand } from './commands/codes-command.js';
import type { Command } from './commands/command.js';
import { docsCommand } from './commands/docs-command.js';
import { downCommand } from './commands/down-command.js';
import { infraCommand } from './commands/infra-command.js';
import { modelCommand } from './commands/model-command.js';
import { mutantsCommand } from './commands/mutants-command.js';
import { paymentsCommand } from './commands/payments-command.js';
import { reconcileCommand } from './commands/reconcile-command.js';
import { startCommand } from './commands/start-command.js';
import { drillsCommand, testCommand, unitCommand } from './commands/test-command.js';
import { testServersCommand } from './commands/test-servers-command.js';
import { upCommand } from './commands/up-command.js';
import { walkCommand } from './commands/walk-command.js';
import { devCommand } from './dev/dev-command.js';
import { releaseCheckCommand } from './release-check/release-check-command.js';
import { loadToolsConfig } from '@floodgate/local-platform/config.js';
import { parseLaunchers, watchLaunchers } from '@floodgate/local-platform/process/launchers.js';

const commands: Readonly<Record<string, Command>> = {
  start: startCommand,
  test: testCommand,
  drills: drillsCommand,
  unit: unitCommand,
  up: upCommand,
  dev: devCommand,
  down: downCommand,
  audit: auditCommand,
  payments: paymentsCommand,
  reconcile: reconcileCommand,
  codes: codesCommand,
  docs: docsCommand,
  infra: infraCommand,
  'test-servers': testServersCommand,
  mutants: mutantsCommand,
  model: modelCommand,
  walk: walkCommand,
  // These two are large and only run in a clone, so the npm package leaves out their files.
  chaos: async (context) => await (await import('./commands/chaos-command.js')).chaosCommand(context),
  bench: async (context) => await (await import('./commands/bench-command.js')).benchCommand(context),
  bots: botsCommand,
  'release-check': releaseCheckCommand,
};

/** npm, its shell and bootstrap.mjs each forward the same Ctrl-C. Only a signal after this time counts as a second Ctrl-C. */
const sameKeyPressMs = 1_000;

process.exitCode = await main();

async function main(): Promise<number> {
  const [name = '', ...args] = process.argv.slice(2);
  const command = commands[name];
  if (!command)
    return printError(new Error(`there is no command ${name}: choose one of ${Object.keys(commands).join(', ')}`));
  const help = commandHelp[name];
  if (help && args.some((arg) => arg === '--help' || arg === '-h')) {
    process.stdout.write(`${helpLines(help).join('\n')}\n`);
    return 0;
  }

  // If the reader of the output has ended, ignore write errors: the servers must still be stopped.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  const stop = new AbortController();
  const hurry = new AbortController();
  let stoppedAt = 0;
  const interrupt = (): void => {
    if (stoppedAt === 0) stoppedAt = Date.now();
    else if (Date.now() - stoppedAt > sameKeyPressMs) hurry.abort();
    stop.abort();
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, interrupt);
  const keepAlive = setInterval(() => undefined, 2 ** 30); // Keeps the process running while a command only waits for a signal.
  const unwatch = watchLaunchers(parseLaunchers(loadToolsConfig().FLOODGATE_LAUNCHERS), interrupt);
  try {
    return await command({
      args,
      note: (line) => void process.stdout.write(`${line}\n`),
      stop: stop.signal,
      hurry: hurry.signal,
    });
  } catch (error) {
    return printError(error);
  } finally {
    unwatch();
    clearInterval(keepAlive);
  }
}

function printError(error: unknown): 1 {
  process.stderr.write(`floodgate: ${error instanceof Error ? error.message : String(error)}\n`);
  return 1;
}

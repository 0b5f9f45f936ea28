import path from 'node:path';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { exitCodeOf, spawnOwned } from '@floodgate/local-platform/process/owned-process.js';
import { floodgateDir, runFilePath } from '@floodgate/local-platform/supervisor/clone-platform.js';
import { Ownership } from '@floodgate/local-platform/supervisor/ownership.js';
import { onlyHere } from '@floodgate/local-platform/supervisor/reach.js';
import { readRunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import { sandboxName, serviceNames } from '@floodgate/local-platform/supervisor/services.js';
import { aborted, type CommandContext } from '../commands/command.js';
import { toolEnvironment } from '../commands/tool-run.js';
import { supervise } from '../commands/up-command.js';
import { followLog } from './follow-log.js';
import { ServiceWatcher, type WatchedName } from './service-watcher.js';

const services: readonly WatchedName[] = [...serviceNames, sandboxName];
/** If a port is in use, Vite takes the next one. */
const pagePorts: Readonly<Record<string, number>> = { storefront: 5173, console: 5174 };

/**
 * Runs the platform, restarts a service when its source changes, and serves the pages with Vite. With names: follows only
 * these services and pages. If a platform of this folder is already up, it uses that one, and leaves it running.
 */
export async function devCommand(context: CommandContext): Promise<number> {
  const known = [...services, ...Object.keys(pagePorts)];
  const unknown = context.args.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`there is no service or page ${unknown}: choose from ${known.join(', ')}`);
  const names = context.args.length > 0 ? context.args : known;
  if (new Ownership(floodgateDir()).current() === null)
    return await supervise(context, { observe: false, wallets: false, reach: onlyHere }, () => develop(context, names));
  context.note('using the platform that is already up');
  await develop(context, names, { mayBeOutdated: true });
  return 0;
}

async function develop(
  { note, stop }: CommandContext,
  names: readonly string[],
  { mayBeOutdated = false } = {},
): Promise<void> {
  const run = readRunFile(runFilePath());
  if (!run) throw new Error('the platform of this folder is starting or stopping: try again when it is up');
  const watched = services.filter((name) => names.includes(name));
  for (const name of watched)
    followLog(path.join(floodgateDir(), 'logs', `${name}.log`), (line) => note(`${name} | ${line}`), stop);
  const watcher = new ServiceWatcher({ root: repositoryRoot(), runFile: runFilePath(), names: watched, note, stop });
  watcher.start();
  if (mayBeOutdated) for (const name of watched) void watcher.restart(name);
  const pages = names.filter((name) => name in pagePorts).map((name) => servePage(name, run.gatewayUrl, stop));
  note(`watching ${names.join(', ')}; Ctrl-C stops`);
  await Promise.all([aborted(stop), ...pages]);
}

/** Vite prints the page's address, reloads it after each change, and forwards its requests to the gateway. */
async function servePage(name: string, gatewayUrl: string, stop: AbortSignal): Promise<void> {
  const root = repositoryRoot();
  const vite = path.join(root, 'node_modules', '.bin', 'vite');
  const args = [vite, `apps/${name}`, '--port', String(pagePorts[name]), '--clearScreen', 'false'];
  const env = { ...toolEnvironment(), GATEWAY_URL: gatewayUrl };
  await exitCodeOf(spawnOwned({ command: process.execPath, args, env, cwd: root }), stop);
}

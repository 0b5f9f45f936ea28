import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

// bootstrap.mjs uses these rules before packages are installed, so they cannot belong to a workspace package.
// oxlint-disable-next-line nx/enforce-module-boundaries
import { lacks, type Lockfile } from '../../bootstrap-rules.mjs';
import { loadToolsConfig } from '@floodgate/local-platform/config.js';
import { searchPath } from '@floodgate/local-platform/process/find-binary.js';
import { exitCodeOf, spawnOwned } from '@floodgate/local-platform/process/owned-process.js';
import { sandboxName, serviceNames } from '@floodgate/local-platform/supervisor/services.js';

const projectName = 'floodgate';
/** Number of shown lines of a failed tool's output; its log has the rest. */
const tailLines = 15;

/** @throws a one-sentence error if the folder is not a checkout of this project */
export function requireCheckout(folder: string, option: string = '--against'): void {
  const refuse = (cause: string): never => {
    throw new Error(`${option} needs another checkout of ${projectName}, and ${folder} is none: ${cause}`);
  };
  if (!existsSync(folder)) refuse('there is no such folder');
  const manifest = readJson(path.join(folder, 'package.json')) as { name?: string } | null;
  if (manifest === null) refuse('it has no readable package.json');
  if (manifest?.name !== projectName) refuse(`its package.json is of "${String(manifest?.name)}"`);
  if (!existsSync(path.join(folder, 'package-lock.json'))) refuse('it has no package-lock.json');
}

/** Installs missing packages of the checkout and builds it, with its own tools. @returns the folder of its built services */
export async function buildCheckout(
  folder: string,
  { stateDir, signal, note }: { stateDir: string; signal: AbortSignal; note: (line: string) => void },
): Promise<string> {
  const run = async (command: string, ...args: readonly string[]): Promise<void> => {
    const logFile = path.join(stateDir, 'logs', 'other-build.log');
    const bin = path.join(folder, 'node_modules', '.bin');
    const PATH = [bin, path.dirname(process.execPath), searchPath(loadToolsConfig().PATH)].join(path.delimiter);
    const env = { ...(process.env as Record<string, string>), PATH, NX_DAEMON: 'false', NX_TUI: 'false', CI: 'true' };
    const child = spawnOwned({ command, args, env, cwd: folder, logFile, deathSignal: 'TERM' });
    const code = await exitCodeOf(child, signal);
    if (signal.aborted) throw new Error('stopped');
    if (code === 0) return;
    const tail = readFileSync(logFile, 'utf8').trimEnd().split('\n').slice(-tailLines).join('\n');
    throw new Error(
      `${command} ${args[0]} failed in ${folder} (exit ${String(code)}); the end of ${logFile}:\n${tail}`,
    );
  };
  const installed = readJson(path.join(folder, 'node_modules', '.package-lock.json')) as Lockfile | null;
  const reason = lacks(readJson(path.join(folder, 'package-lock.json')) as Lockfile, installed);
  if (reason !== null) {
    note(`installing the packages of ${folder} (${reason})`);
    await run('npm', 'ci', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error');
  }
  note(`building ${folder}`);
  await run('npm', 'run', 'build');
  const missing = [...serviceNames, sandboxName].find(
    (name) => existsSync(path.join(folder, 'apps', name)) && !existsSync(path.join(folder, 'dist', name, 'main.js')),
  );
  if (missing !== undefined) throw new Error(`the build of ${folder} has made no dist/${missing}/main.js`);
  return path.join(folder, 'dist');
}

function readJson(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null; // Absent, or incomplete after an interrupted installation.
  }
}

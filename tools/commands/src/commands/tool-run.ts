import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { loadToolsConfig, repositoryRoot } from '@floodgate/local-platform/config.js';
import { searchPath } from '@floodgate/local-platform/process/find-binary.js';
import { exitCodeOf, spawnOwned } from '@floodgate/local-platform/process/owned-process.js';
import type { Tally } from './tally.js';

/** A minimal environment for the project's tools (lint, compiler, Jest). */
export function toolEnvironment(): Record<string, string> {
  const { PATH, HOME } = loadToolsConfig();
  const own = [path.dirname(process.execPath), path.join(repositoryRoot(), 'node_modules', '.bin')];
  return { PATH: [...own, searchPath(PATH)].join(':'), HOME: HOME ?? tmpdir(), NX_DAEMON: 'false', LANG: 'C.UTF-8' };
}

/** Runs one of the project's tools as a check. Prints one line if it passes, and its whole output if it fails. */
export async function runTool(
  title: string,
  tool: string,
  args: readonly string[],
  stop: AbortSignal,
  note: (line: string) => void,
): Promise<Tally> {
  const dir = mkdtempSync(path.join(tmpdir(), 'floodgate-'));
  const logFile = path.join(dir, 'output');
  const startedAt = Date.now();
  try {
    const child = spawnOwned({
      command: path.join(repositoryRoot(), 'node_modules', '.bin', tool),
      args,
      env: toolEnvironment(),
      cwd: repositoryRoot(),
      logFile,
    });
    const code = await exitCodeOf(child, stop, 'SIGKILL');
    const seconds = ((Date.now() - startedAt) / 1000).toFixed(1);
    if (code !== 0 && !stop.aborted) note(readFileSync(logFile, 'utf8').trimEnd());
    note(`${title}: ${code === 0 ? 'ok' : 'FAILED'} in ${seconds} s`);
    return code === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 };
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

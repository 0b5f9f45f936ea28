import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

import { processesOf, type Roots } from './process-cpu.js';

/**
 * Measures with the load generator, which is this process, on one core, and the measured processes on another. Otherwise the generator
 * takes CPU time from the platform, most of all when there are many buyers. Afterwards all of them may use every core again.
 *
 * @param helpers processes that share the generator's core
 * @throws if the machine has only one core, or no `taskset`
 */
export async function pinned<T>(roots: Roots, measure: () => Promise<T>, helpers: readonly number[] = []): Promise<T> {
  const cores = coresIn(readFileSync('/proc/self/status', 'latin1'));
  const [generator, platform] = cores;
  if (generator === undefined || platform === undefined)
    throw new Error('this comparison needs two cores: one for the load generator and one for the platform');
  try {
    move([process.pid, ...helpers], String(generator));
    move(processesOf(roots), String(platform));
    return await measure();
  } finally {
    move([process.pid, ...helpers, ...processesOf(roots)], cores.join(','));
  }
}

/** The cores that a process may use, from its /proc/PID/status. */
export function coresIn(status: string): number[] {
  const ranges = /^Cpus_allowed_list:\s*(\S+)$/m.exec(status)?.[1]?.split(',') ?? [];
  return ranges.flatMap((range) => {
    const [first = NaN, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, nth) => first + nth);
  });
}

/** Moves processes with all their threads. Processes that they start later inherit the cores. */
function move(pids: readonly number[], cores: string): void {
  for (const pid of pids) {
    try {
      execFileSync('taskset', ['--all-tasks', '--cpu-list', '--pid', cores, String(pid)], { stdio: 'pipe' });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT')
        throw new Error('this comparison needs the program taskset (package util-linux)', { cause: error });
      if (existsSync(`/proc/${pid}`)) throw error; // Otherwise it has just ended.
    }
  }
}

import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { processesOf, type Roots } from '../process-cpu.js';

/** Short, so that a limited process acts like a slow machine rather than one that keeps freezing. */
const periodUs = 20_000;
const mount = '/sys/fs/cgroup';

interface Hierarchy {
  /** The cgroup of this process and its children. */
  readonly home: string;
  /** Where new cgroups are created. */
  readonly parent: string;
  readonly limitFiles: (quotaUs: number) => Record<string, string>;
}

/**
 * Runs `measure` while each process, together with its children, is limited to its share of a core. Each gets a cgroup of its own,
 * which is removed afterwards.
 * @param shares by the names of `roots`. The kernel's minimum is 0.05
 * @throws if this user can't create cgroups
 */
export async function withCpuShares<T>(
  roots: Roots,
  shares: Readonly<Record<string, number>>,
  measure: () => Promise<T>,
): Promise<T> {
  const { home, parent, limitFiles } = findHierarchy();
  const groups: string[] = [];
  try {
    for (const [name, pid] of Object.entries(roots)) {
      const group = path.join(parent, `floodgate-bench-${process.pid}-${pid}`);
      try {
        mkdirSync(group);
        groups.push(group);
        for (const [file, text] of Object.entries(limitFiles(Math.round(shares[name]! * periodUs))))
          writeFileSync(path.join(group, file), text);
      } catch (error) {
        throw new Error(`CPU shares need root, and a writable cgroup CPU controller at ${parent}`, { cause: error });
      }
      move(processesOf({ [name]: pid }), group);
    }
    return await measure();
  } finally {
    for (const group of groups) {
      // Postgres may start a process at any moment.
      for (let left = membersOf(group); left.length > 0; left = membersOf(group)) move(left, home);
      rmdirSync(group);
    }
  }
}

function findHierarchy(): Hierarchy {
  const own = readFileSync('/proc/self/cgroup', 'utf8');
  const version1 = /^\d+:(?:\w+,)*cpu(?:,\w+)*:(.*)$/m.exec(own)?.[1];
  if (version1 === undefined) {
    // In version 2, only the root can have both processes and limited children.
    const home = path.join(mount, /^0::(.*)$/m.exec(own)?.[1] ?? '');
    return { home, parent: mount, limitFiles: (quotaUs) => ({ 'cpu.max': `${quotaUs} ${periodUs}` }) };
  }
  // A container sees its own cgroup as the root.
  const home = [path.join(mount, 'cpu', version1)].find((folder) => existsSync(folder)) ?? path.join(mount, 'cpu');
  return {
    home,
    parent: home,
    limitFiles: (quotaUs) => ({ 'cpu.cfs_period_us': String(periodUs), 'cpu.cfs_quota_us': String(quotaUs) }),
  };
}

const membersOf = (group: string): number[] =>
  readFileSync(path.join(group, 'cgroup.procs'), 'utf8').split('\n').filter(Boolean).map(Number);

function move(pids: readonly number[], group: string): void {
  for (const pid of pids) {
    try {
      writeFileSync(path.join(group, 'cgroup.procs'), String(pid));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error; // Otherwise it has just ended.
    }
  }
}

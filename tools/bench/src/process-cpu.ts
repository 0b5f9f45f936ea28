import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';

import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';

/** Process ids by their name in the report. Child processes are included. */
export type Roots = Readonly<Record<string, number>>;

/** The services and servers of a platform. */
export const rootsOf = ({ services, redis, rabbitmq, postgres }: RunFile): Roots => ({
  ...Object.fromEntries(services.map(({ name, pid }) => [name, pid])),
  redis: redis.pid!,
  rabbitmq: rabbitmq.pid!,
  postgres: postgres.pid!,
});

interface ProcessRow {
  readonly pid: number;
  readonly parent: number;
  /** User and system time of the process and its ended children. */
  readonly ticks: number;
  /** The part of `ticks` that ended children have used. */
  readonly endedTicks: number;
}

/** The clock ticks of /proc/PID/stat; 100 on all common Linux systems. */
const ticksPerSecond = Number(execFileSync('getconf', ['CLK_TCK'], { encoding: 'utf8' }));
const pageBytes = Number(execFileSync('getconf', ['PAGESIZE'], { encoding: 'utf8' }));

/** Reads the CPU time in microseconds by name, including running and ended children. @throws if a process has ended */
export function readCpu(roots: Roots): Record<string, number> {
  const used = readRunningCpu(roots);
  const ended = Object.keys(roots).find((name) => !(name in used));
  if (ended !== undefined) throw hasEnded(ended, roots[ended]!);
  return used;
}

/** Like {@link readCpu}, but leaves out the processes that have ended. */
export function readRunningCpu(roots: Roots): Record<string, number> {
  const rows = readRows();
  return Object.fromEntries(
    Object.entries(roots).flatMap(([name, pid]) => {
      const tree = treeOf(rows, pid);
      return tree.length === 0
        ? []
        : [[name, (tree.reduce((sum, { ticks }) => sum + ticks, 0) / ticksPerSecond) * 1e6]];
    }),
  );
}

/**
 * Like {@link readCpu}, but more exact and more expensive. Ticks are rounded down to 10 ms in each process, and Postgres has dozens.
 * The scheduler counts nanoseconds, but only for running threads, so the ticks count where they are more.
 */
export function readExactCpu(roots: Roots): Record<string, number> {
  const rows = readRows();
  const usOf = ({ pid, ticks, endedTicks }: ProcessRow): number =>
    Math.max((ticks / ticksPerSecond) * 1e6, (endedTicks / ticksPerSecond) * 1e6 + scheduledUs(pid));
  return Object.fromEntries(
    Object.entries(roots).map(([name, pid]) => {
      const tree = treeOf(rows, pid);
      if (tree.length === 0) throw hasEnded(name, pid);
      return [name, tree.reduce((sum, row) => sum + usOf(row), 0)];
    }),
  );
}

/** The CPU time of all programs that this process has started, and that have ended. */
export const endedChildrenUs = (): number =>
  (parseStat(readFileSync('/proc/self/stat', 'latin1')).endedTicks / ticksPerSecond) * 1e6;

const hasEnded = (name: string, pid: number): Error =>
  new Error(`${name} (pid ${pid}) has ended, so its CPU time cannot be read`);

/** The CPU time of the running threads of a process. */
function scheduledUs(pid: number): number {
  try {
    return readdirSync(`/proc/${pid}/task`)
      .map((thread) => Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'latin1'), 10) / 1_000)
      .reduce((sum, us) => sum + us, 0);
  } catch {
    return 0; // A thread has just ended, or the kernel does not count.
  }
}

/** The difference between two readings. */
export function usedBetween(
  before: Readonly<Record<string, number>>,
  after: Readonly<Record<string, number>>,
): Record<string, number> {
  return Object.fromEntries(Object.keys(before).map((name) => [name, after[name]! - before[name]!]));
}

/** Reads the memory in bytes by name, including children, without shared memory. */
export function readMemory(roots: Roots): Record<string, number> {
  const rows = readRows();
  return Object.fromEntries(
    Object.entries(roots).map(([name, pid]) => [
      name,
      treeOf(rows, pid).reduce((sum, row) => sum + ownBytes(row.pid), 0),
    ]),
  );
}

/** The ids of these processes and of all their children. */
export function processesOf(roots: Roots): number[] {
  const rows = readRows();
  return Object.values(roots).flatMap((root) => treeOf(rows, root).map(({ pid }) => pid));
}

function ownBytes(pid: number): number {
  try {
    const [, resident = 0, shared = 0] = readFileSync(`/proc/${pid}/statm`, 'latin1').split(' ').map(Number);
    return (resident - shared) * pageBytes;
  } catch {
    return 0; // It has just ended.
  }
}

function readRows(): ProcessRow[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      try {
        return [parseStat(readFileSync(`/proc/${name}/stat`, 'latin1'))];
      } catch {
        return []; // It has just ended, so its parent has its CPU time.
      }
    });
}

/** A line of /proc/PID/stat. */
export function parseStat(line: string): ProcessRow {
  const end = line.lastIndexOf(')'); // The name before it may contain any character.
  const fields = line
    .slice(end + 2)
    .split(' ')
    .map(Number);
  const [utime, stime, cutime, cstime] = fields.slice(11, 15) as [number, number, number, number];
  return {
    pid: Number(line.slice(0, line.indexOf(' '))),
    parent: fields[1]!,
    ticks: utime + stime + cutime + cstime,
    endedTicks: cutime + cstime,
  };
}

function treeOf(rows: readonly ProcessRow[], root: number): ProcessRow[] {
  const found = rows.filter(({ pid }) => pid === root);
  for (let at = 0; at < found.length; at++) found.push(...rows.filter(({ parent }) => parent === found[at]!.pid));
  return found;
}

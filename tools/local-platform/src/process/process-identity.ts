import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

import { signalIfRunning } from './owned-process.js';

/** A process with its start time, because pids are reused. */
export interface ProcessIdentity {
  readonly pid: number;
  /** The start time in the system's format. Compare it only for equality. */
  readonly startedAt: string;
}

/** The identity of a running process; null if there is none with this pid, or only a zombie. */
export function identify(pid: number): ProcessIdentity | null {
  const startedAt = process.platform === 'linux' ? linuxStart(pid) : posixStart(pid);
  return startedAt === null ? null : { pid, startedAt };
}

/** Whether exactly this process still runs. */
export function isRunning(identity: ProcessIdentity): boolean {
  return identify(identity.pid)?.startedAt === identity.startedAt;
}

/** Sends SIGKILL to exactly this process, if it still runs. */
export function killIfRunning(identity: ProcessIdentity): boolean {
  return isRunning(identity) && signalIfRunning(identity.pid, 'SIGKILL');
}

function linuxStart(pid: number): string | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' '); // the name before it may contain anything
    return fields[0] === 'Z' || fields[0] === 'X' ? null : (fields[19] ?? null);
  } catch {
    return null; // No such process.
  }
}

function posixStart(pid: number): string | null {
  try {
    return execFileSync('ps', ['-o', 'lstart=', '-p', String(pid)], { encoding: 'utf8' }).trim() || null;
  } catch {
    return null; // ps fails if there is no such process.
  }
}

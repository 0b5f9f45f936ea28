// What Linux tells about a server and its child processes. Other systems have no /proc, and get the responses for "unknown".
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

const msPerTick = 10;
const listening = '0A';

/** The CPU time of these processes and their descendants, and whether one of their threads runs, or waits for a CPU or a disk. */
export function activityOf(pids: readonly number[]): { cpuMs: number; isRunnable: boolean } {
  const tree = treeOf(pids);
  const ticks = tree.flatMap((pid) => statOf(`/proc/${pid}`).slice(11, 15)); // User and system time, own and of ended children.
  const states = tree.flatMap((pid) => namesIn(`/proc/${pid}/task`).map((id) => statOf(`/proc/${pid}/task/${id}`)[0]));
  return {
    cpuMs: ticks.reduce((sum, one) => sum + Number(one), 0) * msPerTick,
    isRunnable: states.some((state) => state === 'R' || state === 'D'),
  };
}

/** Whether a port of 127.0.0.1 has a listener that belongs neither to this process nor to a descendant; false if that is unknown. */
export function hasForeignListener(pid: number, port: number): boolean {
  const hex = port.toString(16).toUpperCase().padStart(4, '0');
  try {
    const listeners = ['tcp', 'tcp6']
      .flatMap((table) => textOf(`/proc/net/${table}`).split('\n'))
      .map((line) => line.trim().split(/ +/))
      .filter(([, address, , state]) => state === listening && address!.endsWith(`:${hex}`))
      .map((fields) => `socket:[${fields[9]!}]`);
    const owns = (one: number): boolean => openFilesOf(one).some((file) => listeners.includes(file));
    return listeners.length > 0 && !owns(pid) && !treeOf([pid]).some(owns);
  } catch {
    return false; // In a container, even root may not see the files of another user's process.
  }
}

function openFilesOf(pid: number): string[] {
  const unlessGone = (read: () => string[]): string[] => {
    try {
      return read();
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
      throw error;
    }
  };
  const folder = `/proc/${pid}/fd`;
  return unlessGone(() => readdirSync(folder)).flatMap((fd) => unlessGone(() => [readlinkSync(`${folder}/${fd}`)]));
}

function treeOf(pids: readonly number[]): number[] {
  const all = namesIn('/proc').map(Number).filter(Number.isInteger);
  const children = Map.groupBy(all, (pid) => Number(statOf(`/proc/${pid}`)[1]));
  const below = (pid: number): number[] => [pid, ...(children.get(pid) ?? []).flatMap(below)];
  return pids.flatMap(below);
}

/** The fields after the name, which may contain anything: state, parent, and so on. */
function statOf(folder: string): string[] {
  const stat = textOf(`${folder}/stat`);
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

function textOf(file: string): string {
  try {
    return readFileSync(file, 'latin1');
  } catch {
    return ''; // The process has just ended.
  }
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return []; // The process has just ended.
  }
}

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, constants, existsSync, mkdirSync, openSync } from 'node:fs';
import path from 'node:path';

/** The signal that the kernel sends to a child if this process dies without stopping it. */
type DeathSignal = 'KILL' | 'QUIT' | 'TERM';

export interface ProcessSpec {
  readonly command: string;
  readonly args: readonly string[];
  /** The child's whole environment. It inherits no variables. */
  readonly env: Readonly<Record<string, string>>;
  /**
   * The file for standard output and error. Output is appended, so that the reason of a crash is kept after a restart. Absent:
   * see `output`.
   */
  readonly logFile?: string;
  /** Without a log file: `errors` sends both streams to our standard error, `inherit` (the default) each to its own. */
  readonly output?: 'inherit' | 'errors';
  /** Default `/`, so that the server does not block the removal of a folder. */
  readonly cwd?: string;
  /** Another user to run as; needs root. */
  readonly user?: { readonly uid: number; readonly gid: number };
  readonly deathSignal?: DeathSignal;
  /** A folder that the process gets as file descriptor 3. Its user may then use it without access to the folders above. */
  readonly folder?: string;
}

const setpriv = ['/usr/bin/setpriv', '/bin/setpriv'].find((file) => existsSync(file));

/**
 * The death signal is set between fork and exec. If this process dies before, the signal is never sent. So the child checks its
 * parent (`$PPID`) after the signal was set, and before it starts the server.
 */
const unlessOrphaned = '[ "$PPID" = "$0" ] || exit 125; exec "$@"';

/**
 * Starts a process that cannot outlive this one. On Linux the kernel ends it, even if this process gets a SIGKILL.
 * Each wrapper replaces itself, so the pid is that of the server, as signals and run.json need it.
 */
export function spawnOwned(spec: ProcessSpec): ChildProcess {
  const log = openLog(spec.logFile);
  const folder = spec.folder === undefined ? undefined : openSync(spec.folder, constants.O_DIRECTORY);
  try {
    const { command, args } = ownedCommand(spec);
    const identity = setpriv ? {} : (spec.user ?? {});
    // `detached` gives it its own session, so that Ctrl-C reaches only the supervisor, which stops all processes in the right
    // order.
    const stdout = log ?? (spec.output === 'errors' ? process.stderr.fd : 'inherit');
    return spawn(command, args, {
      stdio: ['ignore', stdout, log ?? 'inherit', ...(folder === undefined ? [] : [folder])],
      cwd: spec.cwd ?? '/',
      env: spec.env,
      detached: true,
      ...identity,
    });
  } finally {
    for (const file of [log, folder]) if (file !== undefined) closeSync(file);
  }
}

/** Waits for the end of a child, which gets `signal` if `stop` is aborted. @returns its exit code; null if a signal ended it */
export async function exitCodeOf(
  child: ChildProcess,
  stop?: AbortSignal,
  signal: NodeJS.Signals = 'SIGTERM',
): Promise<number | null> {
  const end = (): void => void child.kill(signal);
  stop?.addEventListener('abort', end, { once: true });
  await once(child, 'exit').finally(() => stop?.removeEventListener('abort', end));
  return child.exitCode;
}

/** Signals a process, or with a negative number its group. @returns false if it has already ended */
export function signalIfRunning(pid: number, signal: NodeJS.Signals): boolean {
  try {
    return pid !== 0 && process.kill(pid, signal); // 0 would be the group of this process.
  } catch {
    return false;
  }
}

function openLog(file: string | undefined): number | undefined {
  if (file === undefined) return undefined;
  mkdirSync(path.dirname(file), { recursive: true });
  return openSync(file, 'a', 0o600);
}

function ownedCommand(spec: ProcessSpec): { command: string; args: string[] } {
  if (!setpriv) return { command: spec.command, args: [...spec.args] };
  const user = spec.user ? [`--reuid=${spec.user.uid}`, `--regid=${spec.user.gid}`, '--clear-groups'] : [];
  const death = ['--pdeathsig', spec.deathSignal ?? 'KILL'];
  return {
    command: setpriv,
    args: [...user, ...death, '/bin/sh', '-c', unlessOrphaned, String(process.pid), spec.command, ...spec.args],
  };
}

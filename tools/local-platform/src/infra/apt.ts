import { spawn } from 'node:child_process';
import { accessSync, closeSync, constants, mkdirSync, openSync, readFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';

import { floodgateDir, loadToolsConfig } from '../config.js';
import { findBinary } from '../process/find-binary.js';

/**
 * The whole installation is one shell script with a trap, in its own session. So killing this process half-way does not
 * break dpkg's database, or leave the temporary policy-rc.d behind. A second installation waits for the first one.
 */
const script = `
set -u
exec 9>/var/lib/dpkg/floodgate-lock && flock 9
policy=/usr/sbin/policy-rc.d
restore() {
  rm -f "$policy"
  if [ -e "$policy.floodgate-saved" ]; then mv "$policy.floodgate-saved" "$policy"; fi
}
trap restore EXIT
trap 'exit 130' INT TERM HUP
if [ -e "$policy" ] && [ ! -e "$policy.floodgate-saved" ]; then mv "$policy" "$policy.floodgate-saved"; fi
printf '#!/bin/sh\\nexit 101\\n' > "$policy"
chmod 755 "$policy"
apt-get -q -o DPkg::Lock::Timeout=300 update 9>&- &&
apt-get -q -o DPkg::Lock::Timeout=300 install -y --no-install-recommends "$@" </dev/null 9>&-
`;

/** System services that the packages enable. They are disabled again, because the platform starts its own servers. */
const unitsOf: Record<string, readonly string[]> = {
  'redis-server': ['redis-server.service'],
  'rabbitmq-server': ['rabbitmq-server.service', 'epmd.service', 'epmd.socket'],
  postgresql: ['postgresql.service'],
  pgbouncer: ['pgbouncer.service'],
  postfix: ['postfix.service'],
  prometheus: ['prometheus.service'],
  'prometheus-alertmanager': ['prometheus-alertmanager.service'],
};

/** Whether packages can be installed on this machine: Debian or Ubuntu, as root, with apt-get. */
export function canInstall(): boolean {
  if (process.getuid?.() !== 0) return false;
  try {
    accessSync('/usr/bin/apt-get', constants.X_OK);
    return /^ID(_LIKE)?=.*\b(debian|ubuntu)\b/m.test(readFileSync('/etc/os-release', 'utf8'));
  } catch {
    return false; // No apt-get or no os-release: another kind of system.
  }
}

/**
 * Installs Debian packages without questions, and without starting a system service.
 * @param logName the file that gets the output of apt-get. If the installation fails, the error contains its name.
 */
export async function install(packages: readonly string[], logName: string): Promise<void> {
  mkdirSync(path.dirname(logName), { recursive: true });
  const before = packages.includes('rabbitmq-server') ? await epmdDaemons() : null;
  const code = await run('/bin/sh', ['-c', script, 'apt', ...packages], logName);
  if (code !== 0)
    throw new Error(`apt-get could not install ${packages.join(', ')} (exit ${String(code)}); see ${logName}`);
  const units = packages.flatMap((name) => unitsOf[name] ?? []);
  if (process.platform === 'linux' && units.length > 0)
    await run(
      '/bin/sh',
      ['-c', 'command -v systemctl >/dev/null || exit 0; systemctl disable "$@"', 'units', ...units],
      logName,
    );
  // Installing rabbitmq-server runs its command line once, which starts a system-wide epmd. End that.
  if (before) for (const pid of await epmdDaemons()) if (!before.has(pid)) process.kill(pid, 'SIGKILL');
}

function run(command: string, args: readonly string[], logName: string): Promise<number | null> {
  return new Promise((resolve, reject) => {
    const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C.UTF-8' };
    const log = openSync(logName, 'a');
    const child = spawn(command, args, { stdio: ['ignore', log, log], detached: true, env, cwd: '/' });
    closeSync(log);
    child.once('error', reject).once('exit', resolve);
    child.unref(); // After Ctrl-C this process ends at once, and the installation completes by itself.
  });
}

/** The processes that Erlang has started as `epmd -daemon`. A platform starts its epmd without that flag, so it is not among them. */
async function epmdDaemons(): Promise<Set<number>> {
  const found = new Set<number>();
  for (const entry of await readdir('/proc')) {
    if (!/^\d+$/.test(entry)) continue;
    const line = await readFile(path.join('/proc', entry, 'cmdline'), 'utf8').catch(() => ''); // It has just ended.
    const [program = '', ...args] = line.split('\0');
    if (path.basename(program) === 'epmd' && args.includes('-daemon')) found.add(Number(entry));
  }
  return found;
}

/** Finds the first of these programs, or else installs the package. Throws an error that says what is missing if it can't. */
export async function provideFromDebian(packageName: string, ...programs: string[]): Promise<string> {
  const find = (): string | undefined => findBinary(loadToolsConfig().PATH, ...programs);
  const found = find();
  if (found) return found;
  if (!canInstall())
    throw new Error(`missing on this machine: ${packageName}; install it, or run as root on Debian or Ubuntu`);
  const folder = path.join(floodgateDir(), 'logs');
  mkdirSync(folder, { recursive: true });
  await install([packageName], path.join(folder, 'apt.log'));
  const installed = find();
  if (!installed) throw new Error(`${packageName} is still missing, though apt-get installed it`);
  return installed;
}

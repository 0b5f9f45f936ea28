import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, readdirSync } from 'node:fs';
import path from 'node:path';

import { newestServersName } from '../config.js';

const systemPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/homebrew/bin:/opt/homebrew/sbin';

/** The PATH for child processes: `ownPath`, and system folders that are often missing in a user's PATH. */
export function searchPath(ownPath: string): string {
  return [...new Set([...ownPath.split(':'), ...systemPath.split(':')])].filter((dir) => dir !== '').join(':');
}

/** Finds the first existing program. Names without a path are searched in the search path. */
export function findBinary(ownPath: string, ...names: readonly string[]): string | undefined {
  const dirs = searchPath(ownPath).split(':');
  return names
    .flatMap((name) => (path.isAbsolute(name) ? [name] : dirs.map((dir) => path.join(dir, name))))
    .find(isExecutable);
}

/**
 * The path of a program of the newest servers, if `--newest-servers` has put them into the PATH; otherwise none. It
 * goes before Debian's.
 */
export function ofNewestServers(ownPath: string, name: string): string[] {
  const isChosen = (dir: string): boolean => dir.endsWith(path.join(newestServersName, 'bin'));
  return ownPath
    .split(':')
    .filter(isChosen)
    .map((dir) => path.join(dir, name));
}

/**
 * The folder of the Postgres programs: of this major version, or else of the newest. Debian has one per version, outside the PATH.
 */
export function findPostgresDir(ownPath: string, version?: string): string | undefined {
  const debian = '/usr/lib/postgresql';
  const versions = existsSync(debian) ? readdirSync(debian).sort((a, b) => Number(b) - Number(a)) : [];
  return [
    ...ofNewestServers(ownPath, 'postgres'),
    ...versions.map((one) => path.join(debian, one, 'bin', 'postgres')),
    'postgres',
  ]
    .map((name) => findBinary(ownPath, name))
    .filter((file) => file !== undefined && isExecutable(path.join(path.dirname(file), 'initdb')))
    .find((file) => version === undefined || versionOf(file!) === version)
    ?.replace(/\/postgres$/, '');
}

function versionOf(postgres: string): string | undefined {
  const { stdout } = spawnSync(postgres, ['--version'], { encoding: 'utf8' });
  return /\) (\d+)/.exec(stdout ?? '')?.[1];
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false; // Absent, or not executable for this user.
  }
}

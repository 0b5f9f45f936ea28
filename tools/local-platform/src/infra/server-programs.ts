import path from 'node:path';

import type { ToolsConfig } from '../config.js';
import { findBinary, findPostgresDir, ofNewestServers } from '../process/find-binary.js';
import { canInstall, install } from './apt.js';

/** The three servers, in the order in which messages name them. */
export const serverNames = ['redis', 'rabbitmq', 'postgres'] as const;
export type ServerName = (typeof serverNames)[number];

/** Paths of the server programs on this machine. */
export interface ServerPrograms {
  readonly redis: string;
  readonly rabbitmq: string;
  readonly epmd: string;
  readonly postgresDir: string;
}

const debianPackages: Record<ServerName, string> = {
  redis: 'redis-server',
  rabbitmq: 'rabbitmq-server',
  postgres: 'postgresql',
};
const urlVariables: Record<ServerName, string> = { redis: 'REDIS_URL', rabbitmq: 'AMQP_URL', postgres: 'DATABASE_URL' };

/**
 * Finds the programs of the needed servers, and installs missing ones if possible.
 * @param dataVersion the major version of existing Postgres data, which only the same version can read
 * Throws an error that lists the missing programs and the ways to provide them.
 */
export async function providePrograms(
  needed: readonly ServerName[],
  config: ToolsConfig,
  logDir: string,
  note: (line: string) => void,
  dataVersion?: string,
): Promise<Partial<ServerPrograms>> {
  let programs = lookUp(config, dataVersion);
  const missing = needed.filter((name) => !isPresent(name, programs));
  if (missing.length === 0) return programs;
  const refuse = (names: readonly ServerName[], why: string): Error =>
    new Error(missingSentence(names, why, dataVersion));
  const packages = missing.map((name) => packageOf(name, dataVersion));
  if (!canInstall()) throw refuse(missing, '');

  note(`installing ${packages.join(', ')} with apt-get (starts no system service)`);
  await install(packages, path.join(logDir, 'apt.log')).catch((error: Error) => {
    throw Object.assign(refuse(missing, `: ${error.message}`), { cause: error });
  });
  programs = lookUp(config, dataVersion);
  const still = needed.filter((name) => !isPresent(name, programs));
  if (still.length > 0) throw refuse(still, ', though apt-get installed its package');
  return programs;
}

function lookUp({ PATH }: ToolsConfig, dataVersion?: string): Partial<ServerPrograms> {
  const found = {
    redis: findBinary(PATH, 'redis-server', 'valkey-server'),
    rabbitmq: findBinary(
      PATH,
      ...ofNewestServers(PATH, '../lib/rabbitmq/sbin/rabbitmq-server'),
      '/usr/lib/rabbitmq/bin/rabbitmq-server',
      '/opt/homebrew/sbin/rabbitmq-server',
      'rabbitmq-server',
    ),
    epmd: findBinary(PATH, 'epmd', '/usr/lib/erlang/bin/epmd'),
    postgresDir: findPostgresDir(PATH, dataVersion),
  };
  return Object.fromEntries(Object.entries(found).filter(([, file]) => file !== undefined));
}

function isPresent(name: ServerName, programs: Partial<ServerPrograms>): boolean {
  if (name === 'postgres') return programs.postgresDir !== undefined;
  return name === 'redis'
    ? programs.redis !== undefined
    : programs.rabbitmq !== undefined && programs.epmd !== undefined;
}

const packageOf = (name: ServerName, dataVersion?: string): string =>
  name === 'postgres' && dataVersion !== undefined ? `postgresql-${dataVersion}` : debianPackages[name];

function missingSentence(missing: readonly ServerName[], why: string, dataVersion?: string): string {
  const variables = missing.map((name) => urlVariables[name]).join(', ');
  const packages = missing.map((name) => packageOf(name, dataVersion)).join(', ');
  const upgrade =
    missing.includes('postgres') && dataVersion !== undefined
      ? `; the data is of Postgres ${dataVersion}, and no other version can read it: docs/runbooks/procedures/update-servers.md#a-major-version-of-postgres says how to upgrade it`
      : '';
  return `missing on this machine: ${missing.join(', ')}${why}; install ${packages}, or run as root on Debian or Ubuntu, or set ${variables}${upgrade}`;
}

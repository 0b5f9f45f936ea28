import { findingsOf, type DoctorCheck, type Finding } from '@floodgate/contracts';
import type { ServerFacts } from '../sale/preflight/preflight-facts.js';
import { serverErrors } from '../sale/preflight/preflight-checks.js';

/** The oldest supported version of each server. A test compares them with the manual. */
export const oldestVersions: Readonly<Record<string, string>> = {
  Postgres: '15',
  Redis: '7.0',
  Valkey: '8',
  RabbitMQ: '3.10',
};

/** The checks of the servers before a sale, and their versions. */
export function examineServers(facts: ServerFacts, versions: { postgres: string; broker: string | null }): Finding[] {
  const errors = serverErrors(facts);
  const clocks = findingsOf('clocks');
  return [
    ...examine('postgres', [`Postgres ${versions.postgres}`], null),
    ...examine('redis', facts.redis?.versions ?? [], errors.redis),
    ...examine('broker', versions.broker === null ? [] : [`RabbitMQ ${versions.broker}`], errors.broker),
    errors.clocks === null
      ? clocks.ok('The clocks of Redis and Postgres agree.')
      : clocks.failed(errors.clocks, 'Both machines need NTP: see docs/runbooks/clock-skew.md.'),
  ];
}

/** @param servers names with versions, such as `Redis 7.0.15` */
function examine(check: DoctorCheck, servers: readonly string[], error: string | null): Finding[] {
  const { ok, failed } = findingsOf(check);
  const failures = servers.flatMap((server) => {
    const [name = '', version = ''] = server.split(' ');
    const oldest = oldestVersions[name] ?? '0';
    const isOld = version.localeCompare(oldest, 'en', { numeric: true }) < 0;
    return isOld
      ? [
          failed(
            `${server} is too old.`,
            `Update it to ${oldest} or newer: see docs/runbooks/procedures/update-servers.md.`,
          ),
        ]
      : [];
  });
  if (error !== null)
    failures.push(failed(error, 'Make sure that the server runs, with the settings in docs/operate/servers.md.'));
  return failures.length > 0 ? failures : [ok(`${servers.join(', ') || 'The server'} is responding.`)];
}

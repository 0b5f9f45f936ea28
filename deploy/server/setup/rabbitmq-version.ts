import { readFileSync } from 'node:fs';

const upgradePath: string[] = readFileSync(new URL('../config/rabbitmq-versions', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => /^\d/.test(line));

/** Releases up to 1.1 did not record their version of RabbitMQ. They all ran this one. */
const unrecordedVersion = '4.2.9';

/**
 * RabbitMQ can neither skip a release series nor go back, so existing data only gets newer patches of its own series.
 * That keeps an update reversible. `floodgate-server upgrade-rabbitmq` changes the series.
 */
export function rabbitmqVersion(hasData: boolean, installed: string = unrecordedVersion): string {
  if (!hasData) return upgradePath.at(-1)!;
  const isNewerPatch = (version: string): boolean =>
    seriesOf(version) === seriesOf(installed) && patchOf(version) > patchOf(installed);
  return upgradePath.find(isNewerPatch) ?? installed;
}

const seriesOf = (version: string): string => version.split('.', 2).join('.');
const patchOf = (version: string): number => Number(version.split('.')[2]);

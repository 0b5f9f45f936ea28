import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { repositoryRoot } from '../../../tools/local-platform/src/config.js';
import { ownCpuShare } from '../../support/servers/containers.js';

const root = repositoryRoot();
const load = (name: string): Promise<any> => import(name);
const { follow } = await load(path.join(root, 'deploy/follow.mjs'));

/** What takes the place of an image. Each runs on the files of this machine, which its changes do not reach. */
export interface Image {
  readonly uid: number;
  readonly entrypoint: readonly string[];
  /** For `podman run`. */
  readonly options: readonly string[];
}

/**
 * Versions of our image. The second has another file for the server, and in the third the order service does not start.
 * The last has the setup, the script and the proxy of the release 1.0, with today's services.
 */
export const versions = {
  first: 'floodgate:first',
  second: 'floodgate:second',
  broken: 'floodgate:broken',
  released: 'floodgate:released',
} as const;
export const lineOfSecondVersion = '# A line of the second version.\n';

/** Like the official images, these begin as root, take over their folder, and go on as the server's user. */
const asUser = (user: string, folder: string): string =>
  `chown -R ${user} ${folder}; as="setpriv --reuid ${user} --regid ${user} --clear-groups"`;
const postgres = `export PGDATA=/var/lib/postgresql/data; ${asUser('postgres', '$PGDATA')}
  if [ ! -s $PGDATA/PG_VERSION ]; then
    $as initdb --username $POSTGRES_USER --pwfile $POSTGRES_PASSWORD_FILE --auth-host scram-sha-256 --auth-local trust --encoding UTF8
    echo 'host all all all scram-sha-256' >> $PGDATA/pg_hba.conf
    echo "CREATE DATABASE $POSTGRES_DB" | $as postgres --single postgres
  fi
  exec $as postgres -h '*' -k /tmp`;
const rabbitmq = `${asUser('rabbitmq', '/var/lib/rabbitmq')}
  export HOME=/var/lib/rabbitmq RABBITMQ_LOGS=- RABBITMQ_ENABLED_PLUGINS=rabbitmq_prometheus
  cd; exec $as /usr/lib/rabbitmq/bin/rabbitmq-server`;
const redis = `${asUser('redis', '/data')}; exec $as "$@"`;

/**
 * @param folder for the files of the images
 * @param authorities a file with the certificate authorities that all images trust
 * @returns also a function that removes the files of our image
 */
export function prepareImages(
  folder: string,
  { caddy, nginx, authorities }: { caddy: string; nginx: string; authorities: string },
): { images: Record<string, Image>; remove: () => void } {
  const ours = follow('deploy/image/Dockerfile', {}, builtStages(folder));
  const postgresVersion = Math.max(...readdirSync('/usr/lib/postgresql').map(Number));
  const image = (uid: number, entrypoint: readonly string[], ...options: string[]): Image => ({
    uid,
    entrypoint,
    options: [
      ...['--http-proxy=false', '--log-driver', 'k8s-file', ...ownCpuShare],
      ...['--env', `PATH=/app/bin:/opt/bin:/usr/lib/postgresql/${postgresVersion}/bin:/usr/sbin:/usr/bin:/bin`],
      ...mount(authorities, '/etc/ssl/certs/ca-certificates.crt'),
      ...options,
    ],
  });
  const floodgate = (...changes: string[]): Image =>
    image(
      parseInt(ours.user, 10),
      ours.entrypoint,
      ...['--workdir', ours.workdir, '--env', `NODE_ENV=${ours.env.NODE_ENV}`],
      ...['--env', 'NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt'],
      ...[...mount(path.join(ours.folder, 'app'), '/app'), ...mount(ours.baseFolder, '/opt/bin'), ...changes],
    );
  const replaced = (file: string, text: string): string[] => {
    writeFileSync(path.join(folder, path.basename(file)), text);
    return mount(path.join(folder, path.basename(file)), `/app/${file}`);
  };
  const limits = 'deploy/server/config/rabbitmq.conf';
  const nginxFolder = path.resolve(realpathSync(nginx), '../..');
  const nobody = 65_534;
  const images = {
    [versions.first]: floodgate(),
    [versions.second]: floodgate(
      ...replaced(limits, readFileSync(path.join(root, limits), 'utf8') + lineOfSecondVersion),
    ),
    [versions.broken]: floodgate(...replaced('dist/order/main.js', "throw new Error('this version is broken');")),
    [versions.released]: floodgate(...mount(releasedServerFiles(folder), '/app/deploy/server')),
    nginx: image(
      0,
      [],
      ...mount(nginxFolder, nginxFolder),
      '--env',
      `PATH=${nginxFolder}/bin:/usr/bin:/bin`,
      '--stop-signal',
      'SIGQUIT',
    ),
    caddy: image(
      0,
      [],
      ...mount(caddy, '/opt/bin/caddy'),
      '--env',
      'XDG_DATA_HOME=/data',
      '--env',
      'XDG_CONFIG_HOME=/config',
    ),
    postgres: image(0, ['sh', '-ec', postgres], '--stop-signal', 'SIGINT'),
    rabbitmq: image(0, ['sh', '-ec', rabbitmq]),
    redis: image(0, ['sh', '-ec', redis, 'redis']),
    'prom/prometheus': image(nobody, ['prometheus']),
    'prom/alertmanager': image(nobody, ['prometheus-alertmanager']),
  };
  return { images, remove: ours.remove };
}

const mount = (from: string, to: string): string[] => ['--volume', `${from}:${to}:ro`];

function releasedServerFiles(folder: string): string {
  const input = execFileSync('git', ['archive', '--prefix=released/', 'b19db84e:deploy/server'], { cwd: root });
  execFileSync('tar', ['-x', '-C', folder], { input });
  return path.join(folder, 'released');
}

/** The results of the Dockerfile's earlier stages, from the build of this clone. `node deploy/follow.mjs APP --one-image` runs those. */
function builtStages(folder: string): Record<string, string> {
  const app = path.join(folder, 'built/app');
  mkdirSync(path.join(app, 'data'), { recursive: true });
  symlinkSync(path.join(root, 'dist'), path.join(app, 'dist'));
  cpSync(path.join(root, 'package.json'), path.join(app, 'package.json'));
  writeFileSync(path.join(app, 'sbom.cdx.json'), '{}');
  for (const name of ['sharp', '@img', 'detect-libc', 'semver'])
    cpSync(path.join(root, 'node_modules', name), path.join(app, 'node_modules', name), { recursive: true });
  return { build: path.dirname(app), native: path.dirname(app) };
}

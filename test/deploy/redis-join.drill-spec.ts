/**
 * @seconds 32
 */
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { eventually } from '@floodgate/platform/testing';
import { Redis } from 'ioredis';
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

jest.setTimeout(120_000);

const password = 'secret';
/** The same port for all servers, because each has its own address. */
const port = 16_379;
const numbers = [0, 1, 2, 3, 4, 5];
const dir = mkdtempSync(path.join(tmpdir(), 'floodgate-join-'));
const components = path.resolve(import.meta.dirname, '../../k8s/components');
const children = new Set<ChildProcess>();
/** The zones of the six servers. In the sequence of their names, two masters would share a zone. */
const zones = ['a', 'a', 'b', 'b', 'c', 'c'];

/** A pod keeps its name and volume after a restart, but gets another address. The drill `containers` uses 127.64.0.0 and above. */
const addressOf = (start: number, number: number): string => `127.33.${start}.${10 + number}`;

beforeAll(() => {
  mkdirSync(path.join(dir, 'bin'));
  writeFileSync(path.join(dir, 'auth.conf'), `requirepass ${password}\n`);
  for (const script of ['redis/ask.sh', 'redis-cluster/join.sh'])
    writeFileSync(
      path.join(dir, path.basename(script)),
      readFileSync(path.join(components, script), 'utf8')
        .replaceAll('6379', String(port))
        .replaceAll('/run/secrets/redis', dir)
        .replaceAll('/etc/redis', dir)
        .replace('exec redis-cli', `exec redis-cli -p ${port}`),
    );
  // A fake `getent` that resolves the names of the pods.
  program('getent', `grep " $2$" ${dir}/hosts`);
  // Servers before Redis 7.2 have no setting for the zone, so this program answers for them.
  const real = execFileSync('which', ['redis-cli'], { encoding: 'utf8' }).trim();
  program(
    'redis-cli',
    `case "$*" in *human-nodename) echo name; grep "^$4 " ${dir}/zones | cut -d ' ' -f 2 ;; *) exec ${real} "$@" ;; esac`,
  );
});
afterAll(async () => {
  await end();
  rmSync(dir, { recursive: true, force: true });
});

function program(name: string, text: string): void {
  writeFileSync(path.join(dir, 'bin', name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
}

function run(command: string, args: readonly string[], env: NodeJS.ProcessEnv = process.env): ChildProcess {
  const child = spawn(command, args, { stdio: 'ignore', env });
  children.add(child);
  return child;
}

async function end(): Promise<void> {
  await Promise.all(
    [...children].map(
      (child) =>
        new Promise((resolve) => {
          if (child.exitCode !== null) return resolve(null);
          child.once('exit', resolve).kill('SIGKILL');
        }),
    ),
  );
  children.clear();
}

/** Starts six servers like the manifests do, with the data of the previous start. */
function startServers(start: number): void {
  writeFileSync(
    path.join(dir, 'hosts'),
    numbers.map((number) => `${addressOf(start, number)} redis-${number}.redis\n`).join(''),
  );
  writeFileSync(
    path.join(dir, 'zones'),
    numbers.map((number) => `${addressOf(start, number)} ${zones[number]}\n`).join(''),
  );
  for (const number of numbers) {
    const home = path.join(dir, String(number));
    const address = addressOf(start, number);
    mkdirSync(home, { recursive: true });
    run('redis-server', [
      '--port',
      String(port),
      '--bind',
      address,
      '--bind-source-addr',
      address,
      '--dir',
      home,
      '--appendonly',
      'yes',
      '--requirepass',
      password,
      '--masterauth',
      password,
      '--cluster-enabled',
      'yes',
      '--cluster-node-timeout',
      '1000',
      '--cluster-announce-hostname',
      `redis-${number}.redis`,
      '--cluster-preferred-endpoint-type',
      'hostname',
    ]);
  }
}

const startJoining = (): ChildProcess[] =>
  numbers.map((number) =>
    run('sh', [path.join(dir, 'join.sh'), `redis-${number}`], {
      ...process.env,
      PATH: `${path.join(dir, 'bin')}:${process.env['PATH']}`,
    }),
  );

async function clusterOf(start: number, number: number, question: 'INFO' | 'NODES'): Promise<string> {
  const redis = new Redis({
    host: addressOf(start, number),
    port,
    password,
    lazyConnect: true,
    retryStrategy: () => null,
  });
  redis.on('error', () => undefined); // The next call throws.
  try {
    await redis.connect();
    return (await redis.call('CLUSTER', question)) as string;
  } finally {
    redis.disconnect();
  }
}

const allAgree = (start: number): Promise<void> =>
  eventually(async () => {
    for (const number of numbers)
      expect(await clusterOf(start, number, 'INFO')).toMatch(/cluster_state:ok[^]*cluster_known_nodes:6\b/);
  }, 60_000);

/** The zone of each master, and those of its replicas: `a b` */
async function zonesOfMasters(start: number): Promise<string[]> {
  const nodes = (await clusterOf(start, 0, 'NODES'))
    .trim()
    .split('\n')
    .map((line) => {
      const [id, address, , master] = line.split(' ') as [string, string, string, string];
      return { id, master, zone: zones[Number(/\.1(\d):/.exec(address)![1])]! };
    });
  return nodes
    .filter(({ master }) => master === '-')
    .map(({ id, zone }) => [zone, ...nodes.filter(({ master }) => master === id).map((one) => one.zone)].join(' '))
    .sort();
}

it('six servers form a cluster, and find each other again after all have restarted with new addresses', async () => {
  startServers(1);
  const joining = startJoining();
  await allAgree(1);
  await eventually(async () => expect(await zonesOfMasters(1)).toEqual(['a b', 'b c', 'c a']), 60_000);
  // Kubernetes would wait a minute for a container that ignores the signal.
  const codes = joining.map((child) => new Promise((resolve) => child.once('exit', resolve).kill('SIGTERM')));
  expect(await Promise.all(codes)).toEqual(numbers.map(() => 0));
  await end();
  startServers(2);
  // Without the script they look for each other at the old addresses.
  await eventually(async () => expect(await clusterOf(2, 0, 'INFO')).toContain('cluster_state:fail'), 30_000);
  startJoining();
  await allAgree(2);
});

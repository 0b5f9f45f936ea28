import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Redis } from 'ioredis';
import { Client } from 'pg';

import { loadToolsConfig } from '../config.js';
import { isRunning, identify } from '../process/process-identity.js';
import { takeAfterChoice, type TakenPorts } from '../support/taken-ports.js';
import { PrivateInfra } from './private-infra.js';
import { loadSecrets } from './secrets.js';

let stateDir: string;
let infra: PrivateInfra;
let taken: TakenPorts;
const notes: string[] = [];

beforeAll(async () => {
  stateDir = mkdtempSync(path.join(tmpdir(), 'floodgate-infra-'));
  infra = new PrivateInfra({
    stateDir,
    logDir: path.join(stateDir, 'logs'),
    config: loadToolsConfig(),
    passwords: loadSecrets(stateDir),
    note: (line) => void notes.push(line),
    onEvent: () => undefined,
  });
  taken = takeAfterChoice(['epmd', 'postgres']);
  await infra.start();
}, 120_000);

afterAll(async () => {
  taken.release();
  const processes = infra.pids.map((pid) => identify(pid)!);
  expect(processes.length).toBeGreaterThanOrEqual(4); // The three servers, and RabbitMQ's port mapper.
  await infra.stop();
  expect(processes.filter((one) => isRunning(one))).toEqual([]);
  rmSync(stateDir, { recursive: true, force: true });
}, 60_000);

async function redis<T>(work: (client: Redis) => Promise<T>): Promise<T> {
  const client = new Redis(infra.urls.redis, { retryStrategy: () => null, lazyConnect: true });
  client.on('error', () => undefined);
  try {
    await client.connect();
    return await work(client);
  } finally {
    client.disconnect();
  }
}

async function postgres(statement: string): Promise<Record<string, unknown>[]> {
  const client = new Client({ connectionString: infra.urls.postgres });
  client.on('error', () => undefined);
  try {
    await client.connect();
    return (await client.query<Record<string, unknown>>(statement)).rows;
  } finally {
    await client.end();
  }
}

describe('the private servers', () => {
  it('listen only on loopback, below the ephemeral ports, and require a password', async () => {
    for (const url of Object.values(infra.urls)) {
      const { hostname, port, password } = new URL(url);
      expect([hostname, Number(port) < 32_768, password.length]).toEqual(['127.0.0.1', true, 32]);
    }
    const { port } = new URL(infra.urls.redis);
    const stranger = new Redis({ port: Number(port), host: '127.0.0.1', retryStrategy: () => null });
    stranger.on('error', () => undefined);
    await expect(stranger.get('a')).rejects.toThrow(/NOAUTH/);
    stranger.disconnect();
  });

  it('store acknowledged data: Redis appends to a file and never evicts, and Postgres uses fsync', async () => {
    const settings = await redis((client) =>
      Promise.all(
        ['appendonly', 'appendfsync', 'auto-aof-rewrite-min-size', 'maxmemory-policy', 'save'].map((name) =>
          client.config('GET', name),
        ),
      ),
    );
    expect(settings).toEqual([
      ['appendonly', 'yes'],
      ['appendfsync', 'everysec'],
      ['auto-aof-rewrite-min-size', String(256 * 2 ** 20)],
      ['maxmemory-policy', 'noeviction'],
      ['save', ''],
    ]);
    expect(
      await postgres(
        `select current_setting('fsync') as fsync, current_setting('synchronous_commit') as commit, current_setting('full_page_writes') as pages`,
      ),
    ).toEqual([{ fsync: 'on', commit: 'on', pages: 'on' }]);
  });

  it('use other ports if theirs are taken between the choice and the start', () => {
    expect(Object.keys(taken.ports).sort()).toEqual(['epmd', 'postgres']);
    for (const [server, port] of Object.entries(taken.ports))
      expect(notes).toContainEqual(
        expect.stringContaining(`port ${port} is in use by another program: ${server} uses`),
      );
  });

  it('do not show their passwords in the process table', () => {
    const secrets = Object.values(infra.urls).map((url) => new URL(url).password);
    for (const pid of infra.pids) {
      const shown = readFileSync(`/proc/${pid}/cmdline`, 'utf8');
      for (const secret of secrets) expect(shown).not.toContain(secret);
    }
  });
});

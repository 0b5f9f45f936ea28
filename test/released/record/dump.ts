import { execFile } from 'node:child_process';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { promisify } from 'node:util';

import { Redis } from 'ioredis';

import { loadToolsConfig } from '../../../tools/local-platform/src/config.js';
import { findPostgresDir } from '../../../tools/local-platform/src/process/find-binary.js';
import type { RedisKey } from '../released-data.js';
import { never } from './scene.js';

/** Dumps the database as SQL that any client can run, without owners and privileges. */
export async function dumpPostgres(url: string): Promise<string> {
  const program = path.join(findPostgresDir(loadToolsConfig().PATH) ?? '', 'pg_dump');
  const options = ['--no-owner', '--no-privileges', '--no-unlogged-table-data', '--rows-per-insert=500'];
  const { stdout } = await promisify(execFile)(program, [...options, url], { maxBuffer: 1e9 });
  // Remove lines with a backslash, which only psql understands.
  return stdout.replaceAll(/^(?:\\.*|--.*|)\n/gm, '');
}

/** Dumps all keys except short-lived ones. Those that expire after their sale are included. */
export async function dumpRedis(url: string): Promise<RedisKey[]> {
  const redis = new Redis(url);
  const keys: RedisKey[] = [];
  try {
    for (const key of (await redis.keys('*')).toSorted()) {
      const expiresAtMs = await redis.pexpiretime(key);
      if (expiresAtMs !== -1 && expiresAtMs < Date.parse(never)) continue;
      const type = (await redis.type(key)) as RedisKey['type'];
      const read: { [T in RedisKey['type']]: () => Promise<unknown> } = {
        string: () => redis.get(key),
        hash: () => redis.hgetall(key),
        list: () => redis.lrange(key, 0, -1),
        set: () => redis.smembers(key),
        zset: () => scoresOf(redis, key),
        stream: () => redis.xrange(key, '-', '+'),
      };
      keys.push({ key, type, value: await read[type](), ...(expiresAtMs > 0 && { expiresAtMs }) } as RedisKey);
    }
  } finally {
    redis.disconnect();
  }
  if (JSON.stringify(keys).includes('\uFFFD')) throw new Error('a key holds bytes that are no text');
  return keys.filter(({ value }) => Object.keys(value).length > 0);
}

async function scoresOf(redis: Redis, key: string): Promise<[score: string, member: string][]> {
  const members = await redis.zrangebyscore(key, '-inf', '+inf');
  return Promise.all(members.map(async (member) => [String(await redis.zscore(key, member)), member]));
}

/** Dumps the sandbox provider's data as SQL. Open payments expire at `expiresAt`, and notices are due at once. */
export function dumpSandbox(file: string, expiresAt: string): string {
  const novel = new DatabaseSync(file);
  try {
    novel.exec(
      `UPDATE payment SET expires_at_ms = ${Date.parse(expiresAt)} WHERE state = 'open'; UPDATE notice SET next_at_ms = 0`,
    );
    const objects = novel.prepare('SELECT type, name, sql FROM sqlite_schema WHERE sql IS NOT NULL').all();
    const tables = objects.filter(({ type }) => type === 'table').map(({ name }) => String(name));
    const rows = tables.flatMap((table) => {
      const columns = novel.prepare(`SELECT name FROM pragma_table_info('${table}')`).all();
      const values = columns.map(({ name }) => `quote(${String(name)})`).join(` || ', ' || `);
      const inserts = novel.prepare(`SELECT 'INSERT INTO ${table} VALUES (' || ${values} || ')' AS sql FROM ${table}`);
      return inserts.all();
    });
    return [...objects, ...rows].map(({ sql }) => `${String(sql)};\n`).join('');
  } finally {
    novel.close();
  }
}

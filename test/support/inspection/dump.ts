import type { Redis } from 'ioredis';
import type pg from 'pg';

/** The tables of all schemas, and `redis`, that contain one of these texts. */
export async function placesWith(sql: pg.Client, redis: Redis, texts: readonly string[]): Promise<string[]> {
  const { rows: tables } = await sql.query<{ place: string }>(
    `SELECT schemaname || '.' || tablename AS place FROM pg_tables WHERE schemaname !~ '^(pg_|information_schema$)'`,
  );
  // Postgres writes bytes in hexadecimal.
  const patterns = texts.flatMap((text) => [`%${text}%`, `%${Buffer.from(text).toString('hex')}%`]);
  const found = new Set<string>();
  for (const { place } of tables)
    if ((await sql.query(`SELECT FROM ${place} t WHERE t::text LIKE ANY ($1) LIMIT 1`, [patterns])).rowCount)
      found.add(place);
  for (const key of await redis.keys('*')) {
    const content = await contentOf(redis, key);
    if (texts.some((text) => content.includes(text))) found.add('redis');
  }
  return [...found].sort();
}

async function contentOf(redis: Redis, key: string): Promise<string> {
  const read: Record<string, () => Promise<unknown>> = {
    hash: () => redis.hgetall(key),
    list: () => redis.lrange(key, 0, -1),
    stream: () => redis.xrange(key, '-', '+'),
    string: () => redis.get(key),
    set: () => redis.smembers(key),
    zset: () => redis.zrange(key, '0', '-1'),
  };
  return key + JSON.stringify((await read[await redis.type(key)]?.()) ?? null);
}

import { Redis } from 'ioredis';
import { Client } from 'pg';

/** Runs commands over a connection of their own. Throws if Redis is away. */
export async function inRedis<T>(url: string, run: (redis: Redis) => Promise<T>): Promise<T> {
  const redis = new Redis(url, { lazyConnect: true, retryStrategy: () => null });
  redis.on('error', () => undefined); // The calls below throw.
  try {
    await redis.connect();
    return await run(redis);
  } finally {
    redis.disconnect();
  }
}

/** Runs statements over a connection of their own. */
export async function inPostgres<T>(url: string, run: (database: Client) => Promise<T>): Promise<T> {
  const database = new Client({ connectionString: url });
  await database.connect();
  try {
    return await run(database);
  } finally {
    await database.end();
  }
}

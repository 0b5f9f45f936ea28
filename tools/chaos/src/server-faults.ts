import { cpSync, rmSync } from 'node:fs';
import path from 'node:path';

import { connect } from 'amqplib';
import { Redis } from 'ioredis';

import type { Arena } from './arena.js';

/** Purge repeatedly, because messages return to the queue only when the broker notices that their consumer has died. */
const purgesMax = 200;
const purgeEveryMs = 20;

/** Sends a command to Redis directly, not through the proxy. */
async function callRedis(arena: Arena, command: string, ...args: string[]): Promise<void> {
  const redis = new Redis(arena.platform.run.redis.url, {
    lazyConnect: true,
    enableOfflineQueue: false,
    maxRetriesPerRequest: 0,
    retryStrategy: () => null,
  });
  redis.on('error', () => undefined); // The calls below throw.
  try {
    await redis.connect();
    await redis.call(command, ...args);
  } finally {
    redis.disconnect();
  }
}

export const emptyRedis = (arena: Arena): Promise<void> => callRedis(arena, 'FLUSHALL');
export const forgetScripts = (arena: Arena): Promise<void> => callRedis(arena, 'SCRIPT', 'FLUSH');

/** Kills Redis and restores its append-only file from `lastsMs` ago. */
export async function rollBackRedis(arena: Arena, { lastsMs }: { lastsMs: number }): Promise<void> {
  const now = path.join(arena.redisDir, 'appendonlydir');
  const older = path.join(arena.redisDir, 'older');
  cpSync(now, older, { recursive: true });
  await arena.pauses.sleep(lastsMs);
  const before = arena.platform.pidOf('redis');
  // Freeze Redis, so that it does not write to the files while they are replaced.
  arena.signal('redis', 'SIGSTOP');
  rmSync(now, { recursive: true, force: true });
  cpSync(older, now, { recursive: true });
  rmSync(older, { recursive: true, force: true });
  arena.signal('redis', 'SIGKILL');
  await arena.replaced('redis', before);
}

/** Deletes confirmed reservations from their queue while the consumer is dead. Resolves to their number. */
export async function loseMessages(arena: Arena): Promise<number> {
  const connection = await connect(arena.platform.run.rabbitmq.url);
  connection.on('error', () => undefined); // The next call throws.
  try {
    const channel = await connection.createChannel();
    const before = arena.platform.pidOf('order');
    arena.signal('order', 'SIGKILL');
    let lost = 0;
    for (let tries = 0; tries < purgesMax && lost === 0; tries++) {
      lost = (await channel.purgeQueue(`${arena.namespace}.order.place-order`)).messageCount;
      if (lost === 0) await arena.pauses.sleep(purgeEveryMs);
    }
    await arena.replaced('order', before);
    return lost;
  } finally {
    await connection.close();
  }
}

/** Terminates all database sessions. */
export const terminateSessions = (arena: Arena): Promise<unknown> =>
  arena.query(
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()",
  );

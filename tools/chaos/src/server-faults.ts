import { cpSync, rmSync } from 'node:fs';
import path from 'node:path';
import { inRedis } from '@floodgate/local-platform/infra/in-servers.js';

import type { Arena } from './arena.js';
import { atTheBroker } from './message-faults.js';

/** Purge repeatedly, because messages return to the queue only when the broker notices that their consumer has died. */
const purgesMax = 200;
const purgeEveryMs = 20;

// These commands go to Redis directly, not through the proxy.
export const emptyRedis = ({ platform }: Arena) => inRedis(platform.run.redis.url, (redis) => redis.flushall());
export const forgetScripts = ({ platform }: Arena) => inRedis(platform.run.redis.url, (redis) => redis.script('FLUSH'));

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
export function loseMessages(arena: Arena): Promise<number> {
  return atTheBroker(arena, async (channel) => {
    const before = arena.platform.pidOf('order');
    arena.signal('order', 'SIGKILL');
    let lost = 0;
    for (let tries = 0; tries < purgesMax && lost === 0; tries++) {
      lost = (await channel.purgeQueue(`${arena.namespace}.order.place-order`)).messageCount;
      if (lost === 0) await arena.pauses.sleep(purgeEveryMs);
    }
    await arena.replaced('order', before);
    return lost;
  });
}

/** Terminates all database sessions. */
export const terminateSessions = (arena: Arena): Promise<unknown> =>
  arena.query(
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()",
  );

import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { loadToolsConfig } from '@floodgate/local-platform/config.js';
import { inRedis } from '@floodgate/local-platform/infra/in-servers.js';
import { redisServer, redisUrl } from '@floodgate/local-platform/infra/redis-server.js';
import { providePrograms } from '@floodgate/local-platform/infra/server-programs.js';
import type { ServerSpec } from '@floodgate/local-platform/process/supervised-process.js';
import { freePort } from '@floodgate/platform/ports';

const slots = 16_384;
const formedWithinMs = 30_000;

export interface Master {
  readonly url: string;
  /** The port on which it talks to the other masters. */
  readonly busPort: number;
  readonly spec: ServerSpec;
}

/** A master of a Redis Cluster, with the settings of the local platform's Redis. It is not started yet. */
export async function redisMaster(name: string, password: string, dataDir: string, logDir: string): Promise<Master> {
  const { redis: binary } = await providePrograms(['redis'], loadToolsConfig(), logDir, () => undefined);
  const [port, busPort] = [await freePort(), await freePort()];
  const files = { dataDir: path.join(dataDir, name), logFile: path.join(logDir, `${name}.log`) };
  const alone = redisServer({ binary: binary!, port, password, ...files, env: {} });
  const flags = ['--cluster-enabled', 'yes', '--cluster-port', String(busPort), '--cluster-announce-ip', '127.0.0.1'];
  const launch: ServerSpec['launch'] = async () => {
    const spec = await alone.launch();
    return { ...spec, args: [...spec.args, ...flags] };
  };
  return { url: redisUrl(port, password), busPort, spec: { ...alone, name, launch } };
}

/** Gives each running master an equal range of slots, and waits until all of them know the whole cluster. */
export async function formCluster(masters: readonly Master[]): Promise<void> {
  const firstSlot = (nth: number): number => Math.floor((nth * slots) / masters.length);
  const { url: seedUrl, busPort } = masters[0]!;
  for (const [nth, { url }] of masters.entries())
    await inRedis(url, async (redis) => {
      await redis.call('CLUSTER', 'ADDSLOTSRANGE', firstSlot(nth), firstSlot(nth + 1) - 1);
      if (nth > 0) await redis.call('CLUSTER', 'MEET', '127.0.0.1', new URL(seedUrl).port, busPort);
    });
  const untilMs = Date.now() + formedWithinMs;
  for (const { url } of masters)
    while (!(await inRedis(url, (redis) => redis.cluster('INFO'))).includes('cluster_state:ok')) {
      if (Date.now() > untilMs) throw new Error(`the Redis Cluster did not form within ${formedWithinMs / 1_000} s`);
      await pause(100);
    }
}

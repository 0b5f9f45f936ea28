import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { greets } from '../process/greeting.js';
import type { ServerSpec } from '../process/supervised-process.js';

export interface RedisOptions {
  readonly binary: string;
  readonly port: number;
  readonly password: string;
  readonly dataDir: string;
  readonly logFile: string;
  readonly env: Readonly<Record<string, string>>;
}

/** Above this limit Redis refuses writes. It must never evict keys, because that would lose reservations. */
const memoryMax = '1gb';
/**
 * Redis rewrites its append-only file when it has grown to this size, which costs a third of a core for seconds. With the default of 64 MB,
 * that happens in the rush of every large sale.
 */
const rewrittenFrom = '256mb';

/** A private Redis with an append-only file that is flushed each second, without snapshots and eviction. */
export function redisServer({ binary, port, password, dataDir, logFile, env }: RedisOptions): ServerSpec {
  const config = path.join(dataDir, 'redis.conf');
  return {
    name: 'redis',
    launch: () => {
      mkdirSync(dataDir, { recursive: true, mode: 0o700 });
      const lines = [
        `port ${port}`,
        'bind 127.0.0.1',
        `requirepass ${password}`,
        'dir .', // The working folder, because a path may contain quotes.
        'daemonize no',
        'save ""',
        'appendonly yes',
        'appendfsync everysec',
        `auto-aof-rewrite-min-size ${rewrittenFrom}`,
        'maxmemory-policy noeviction',
        `maxmemory ${memoryMax}`,
      ];
      // A file, because other users can read the arguments of a process.
      writeFileSync(config, `${lines.join('\n')}\n`, { mode: 0o600 });
      return Promise.resolve({ command: binary, args: [path.basename(config)], env, cwd: dataDir, logFile });
    },
    isReady: () => greets(port, `AUTH ${password}\r\nPING\r\n`, /PONG/),
    ports: [port],
    readyWithinMs: 60_000,
    stopSignal: 'SIGTERM',
    stopWithinMs: 10_000,
  };
}

export function redisUrl(port: number, password: string): string {
  return `redis://default:${password}@127.0.0.1:${port}`;
}

import { readFileSync } from 'node:fs';
import path from 'node:path';
import { Redis } from 'ioredis';
import { perUserMax, settings, type GrabResponse, type GrabRequest } from './grab.js';

/** A Redis client with the peer's script as a command. It uses EVALSHA, and sends the script only if Redis does not have it. */
export class GrabScript {
  private readonly redis: Redis;

  constructor(options: { enableAutoPipelining: boolean }) {
    this.redis = new Redis(settings.redisUrl, options);
    this.redis.defineCommand('grab', {
      numberOfKeys: 2,
      lua: readFileSync(path.join(import.meta.dirname, 'grab.lua'), 'utf8'),
    });
  }

  async grab({ userId, itemId }: GrabRequest): Promise<GrabResponse['word']> {
    const redis = this.redis as Redis & { grab(...args: (string | number)[]): Promise<GrabResponse['word']> };
    return await redis.grab(
      `${settings.name}:stock:${itemId}`,
      `${settings.name}:buyers:${itemId}`,
      userId,
      perUserMax,
    );
  }
}

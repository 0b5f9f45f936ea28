import { ConsumerProbes, Readiness } from '@floodgate/platform';
import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { Redis } from 'ioredis';
import { LaneWatch } from './lane-watch.js';
import { RedisLink } from './redis-link.js';

/**
 * Reports whether this process is ready, tells paused consumers when Redis answers again, and closes the connection to
 * Redis at shutdown.
 */
@Injectable()
export class RedisLifecycle implements OnApplicationShutdown {
  constructor(
    redis: Redis,
    private readonly link: RedisLink,
    watch: LaneWatch,
    readiness: Readiness,
    probes: ConsumerProbes,
  ) {
    readiness.register('redis', () => link.up);
    // Only at startup: a lane that closes later is closed on every instance, and the other sales must go on.
    readiness.registerStart('lanes', () => watch.hasCheckedAll);
    const responds = async () => (await redis.ping()) === 'PONG';
    for (const queue of ['seckill.sync-stock', 'seckill.change-sale', 'seckill.load-lanes'] as const)
      probes.register(queue, responds);
  }

  onApplicationShutdown(): void {
    this.link.leave();
  }
}

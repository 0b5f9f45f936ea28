import { ConsumerProbes, Readiness } from '@floodgate/platform';
import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { Redis } from 'ioredis';
import { LaneList } from './lane-list.js';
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
    list: LaneList,
    readiness: Readiness,
    probes: ConsumerProbes,
  ) {
    readiness.register('redis', () => link.up);
    // The process is ready when the order service has sent its list of lanes, even if the list is empty.
    readiness.register('lanes', () => list.known);
    const responds = async () => (await redis.ping()) === 'PONG';
    for (const queue of ['seckill.sync-stock', 'seckill.change-sale', 'seckill.load-lanes'] as const)
      probes.register(queue, responds);
  }

  onApplicationShutdown(): void {
    this.link.leave();
  }
}

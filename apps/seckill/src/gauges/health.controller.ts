import type { Backlog, SeckillReading } from '@floodgate/contracts';
import { Answers, failureOf, InstanceHealth, SharedReading } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { LaneRegistry } from '../fence/lane-registry.js';
import { RedisServers } from '../stock/redis-servers.js';
import { redisFaultOf } from './redis-fault.js';
import { RedisGauges } from './redis-gauges.js';

/** Reports this instance's measurements for the gateway's health verdict. */
@Controller()
export class HealthController {
  private readonly reading = new SharedReading<SeckillReading>();

  constructor(
    private readonly health: InstanceHealth,
    private readonly gauges: RedisGauges,
    private readonly lanes: LaneRegistry,
    private readonly servers: RedisServers,
  ) {}

  @Answers('read-seckill-health')
  read(): Promise<SeckillReading> {
    return this.reading.get(async () => {
      const [redis, failedWrite] = await Promise.all([this.readRedis(), failureOf(this.servers.tryWrite())]);
      return { redis, failedWrite, relay: this.readRelay(), ...(await this.health.read()) };
    });
  }

  private async readRedis(): Promise<SeckillReading['redis']> {
    const infos = await this.gauges.readServers();
    const faults = infos.map((info) => (info ? redisFaultOf((name) => info.get(name)) : 'redis-down'));
    const isDown = infos.length === 0 || faults.includes('redis-down');
    return {
      fault: isDown ? 'redis-down' : (faults.find(Boolean) ?? null),
      isPartial: faults.some(Boolean) && faults.includes(null),
      commandsPerSecond: isDown
        ? null
        : infos.reduce((sum, info) => sum + Number(info!.get('instantaneous_ops_per_sec') ?? 0), 0),
    };
  }

  private readRelay(): Backlog {
    const nowMs = performance.now();
    const relays = this.lanes.all().map(({ relay }) => relay);
    return {
      count: relays.reduce((sum, { length }) => sum + length, 0),
      ageSeconds: relays.reduce((oldest, { oldestAtMs }) => Math.max(oldest, nowMs - (oldestAtMs ?? nowMs)), 0) / 1_000,
    };
  }
}

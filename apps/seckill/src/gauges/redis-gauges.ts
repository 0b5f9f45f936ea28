import { Job, measured } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { Redis } from 'ioredis';
import { RedisClock } from '../fence/redis-clock.js';
import { RedisLink } from '../fence/redis-link.js';
import { RedisPersistence } from '../stock/redis-persistence.js';
import { RedisServers } from '../stock/redis-servers.js';
import {
  clockSkewSeconds,
  redisDelayedFsyncs,
  redisEvictedKeys,
  redisLogFailed,
  redisMayEvict,
  redisMemoryBytes,
  redisUp,
} from '../metrics.js';

/** How often the servers are read. The command INFO takes Redis a tenth of a millisecond. */
const everyMs = 5_000;

/** The fields that Redis returns for the command INFO. */
type Info = ReadonlyMap<string, string>;

/**
 * Metrics of the Redis servers, read every few seconds. For a cluster, they show the memory of the fullest server, and the worst or summed
 * values of the rest. If a server does not answer, only `floodgate_redis_up` is shown.
 */
@Injectable()
export class RedisGauges {
  private infos: readonly Info[] = [];

  constructor(
    private readonly servers: RedisServers,
    private readonly link: RedisLink,
    private readonly clock: RedisClock,
    persistence: RedisPersistence,
  ) {
    const over = (read: (infos: readonly Info[]) => number) => () =>
      this.infos.length > 0 ? [[{}, read(this.infos)] as const] : [];
    const sum = (name: string) =>
      over((infos) => infos.reduce((total, info) => total + Number(info.get(name) ?? 0), 0));
    const some = (is: (info: Info) => boolean) => over((infos) => Number(infos.some(is)));
    redisUp.read = () => [[{}, Number(this.infos.length > 0 && this.link.up)]];
    redisMemoryBytes.read = () => {
      const fullest = this.infos.toSorted((a, b) => share(b) - share(a))[0];
      return fullest
        ? [
            [{ kind: 'used' }, Number(fullest.get('used_memory'))],
            [{ kind: 'limit' }, Number(fullest.get('maxmemory'))],
          ]
        : [];
    };
    redisEvictedKeys.read = sum('evicted_keys');
    redisMayEvict.read = some((info) => info.get('maxmemory_policy') !== 'noeviction');
    redisLogFailed.read = some((info) => hasLogFailed(info, persistence));
    redisDelayedFsyncs.read = sum('aof_delayed_fsync');
    clockSkewSeconds.read = () =>
      this.infos.length > 0 && this.clock.now() > 0
        ? [[{ server: 'redis' }, (this.clock.now() - Date.now()) / 1_000]]
        : [];
  }

  @Job({ name: 'redis-gauges', everyMs, atStart: true })
  async look(): Promise<void> {
    const infos = await this.readServers();
    this.infos = infos.every((info) => info !== null) ? infos : [];
  }

  /** Null for each server that does not respond. */
  readServers(): Promise<(Info | null)[]> {
    return Promise.all(this.servers.all().map((server) => measured(infoOf(server))));
  }
}

/** A missing append-only file is no fault if the operator has accepted it. */
export const hasLogFailed = (info: Info, { aofRequired }: RedisPersistence): boolean =>
  info.get('aof_enabled') === '1' ? info.get('aof_last_write_status') !== 'ok' : aofRequired;

async function infoOf(server: Redis): Promise<Info> {
  const lines = (await server.info()).matchAll(/^(\w+):(.*?)\r?$/gm);
  return new Map(lines.map(([, name, value]) => [name!, value!]));
}

const share = (info: Info): number => Number(info.get('used_memory')) / (Number(info.get('maxmemory')) || Infinity);

import { InfrastructureError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Redis } from 'ioredis';
import { RedisServers } from '../stock/redis-servers.js';

/** A server's clock, and a text that changes with every write to it. */
export interface WriteMark {
  text: string;
  nowMs: number;
}

/** The count of writes starts again with each snapshot. It also misses evictions, and the data that a failover replaces. */
const markFields = [
  'run_id',
  'rdb_changes_since_last_save',
  'rdb_saves',
  'rdb_last_save_time',
  'rdb_bgsave_in_progress',
  'evicted_keys',
  'role',
  'master_replid',
];

/** The mark also changes this often, in case a server changes data without reporting it. */
const markKeptMs = 60_000;

/** Watches the connections to Redis, and reads the run ids of the servers. Data that was read before a reconnect may be outdated. */
@Injectable()
export class RedisLink {
  /** Increases whenever a connection ends. */
  generation = 0;
  private runs = new Map<Redis, string>();
  private leaving = false;
  private readonly onLost: (() => void)[] = [];

  constructor(
    private readonly redis: Redis,
    readonly servers: RedisServers,
  ) {
    const lost = (): void => {
      this.generation++;
      this.runs = new Map();
      if (!this.leaving) for (const listener of this.onLost) listener();
    };
    redis.on('close', lost);
    // In a cluster each server has its own connection. A connection that was never ready needs no listener, because nothing was read from
    // it.
    redis.on('+node', (server: Redis) => server.once('ready', () => server.once('close', lost)));
  }

  /** Disconnects at shutdown, without calling the listeners. */
  leave(): void {
    this.leaving = true;
    this.redis.disconnect();
  }

  get up(): boolean {
    return this.redis.status === 'ready';
  }

  /** Registers a function that runs when a connection ends, before the next connection is used. */
  whenLost(listener: () => void): void {
    this.onLost.push(listener);
  }

  /**
   * Returns the run id of a server. It changes when the server restarts, which may have lost its data, at least that of the last seconds.
   * @throws InfrastructureError
   */
  async runId(server: Redis): Promise<string> {
    const known = this.runs.get(server);
    if (known) return known;
    const { generation } = this;
    const info = await server.info('server').catch((error: unknown) => {
      throw new InfrastructureError('redis info', { cause: error });
    });
    const run = /^run_id:(\w+)/m.exec(info)?.[1];
    if (!run || generation !== this.generation) throw new InfrastructureError('redis did not say which run it is');
    this.runs.set(server, run);
    return run;
  }

  /** Null if the server doesn't respond, or hides any part of the mark. Every lane is then read. */
  async writeMark(server: Redis): Promise<WriteMark | null> {
    const info = await server.info('server', 'persistence', 'stats', 'replication').catch(() => '');
    const [micros, ...values] = ['server_time_usec', ...markFields].map(
      (name) => new RegExp(`^${name}:(\\w+)`, 'm').exec(info)?.[1],
    );
    if (!micros || values.includes(undefined)) return null;
    const nowMs = Math.floor(Number(micros) / 1_000);
    return { text: `${Math.floor(nowMs / markKeptMs)} ${this.generation} ${values.join(' ')}`, nowMs };
  }
}

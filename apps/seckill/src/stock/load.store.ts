import type { LaneLoad } from '@floodgate/contracts';
import { InfrastructureError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Redis } from 'ioredis';
import type { LaneKeys } from './lane-keys.js';
import { outage } from './redis-script.js';
import { RedisServers } from './redis-servers.js';
import { scripts } from './scripts.js';
import type { SaleChange } from './stock.store.js';

// How many reservations are counted in one call. It takes about 5 ms, and between two calls Redis can run commands of other lanes.
const recountPage = 1_000;

/**
 * Loads lanes into Redis, for the first time or again. Only this class sends the selling script to Redis: the script that decides
 * reservations (`reserve.lua`).
 */
@Injectable()
export class LoadStore {
  constructor(
    private readonly redis: Redis,
    private readonly servers: RedisServers,
  ) {}

  /**
   * Begins a load: closes the lane, writes its epoch, and resets the counters. `older`: Redis has a later epoch. `selling`: the lane is
   * already loaded with this epoch. `restarted`: the lane was loaded with this epoch, but Redis has restarted since, so only a later epoch
   * may sell. `load` identifies the load in the other methods.
   * @throws InfrastructureError
   */
  async begin(
    keys: LaneKeys,
    lane: LaneLoad,
  ): Promise<{ word: 'loading' | 'older' | 'selling' | 'restarted'; load: string }> {
    const args: (string | number)[] = [
      lane.epoch,
      lane.version,
      lane.state,
      lane.opensAtMs,
      lane.closesAtMs,
      lane.perAccount ?? '',
      lane.perIp ?? '',
      lane.lane,
      lane.lanes ?? 1,
      lane.unpaidMax ?? '',
      JSON.stringify(lane.productLimits ?? []),
      lane.personRule ?? 'letter-case',
    ];
    for (const item of lane.items)
      args.push(item.itemId, item.allotment, item.allotmentVersion ?? 0, item.perAccount ?? '');
    const [word, token] = await scripts.load.run<['loading' | 'older' | 'selling' | 'restarted', string]>(
      this.redis,
      [keys.sale, keys.stock, keys.buyer, keys.ip, keys.admitted, keys.allotment],
      args,
    );
    return { word, load: token };
  }

  /** Shows other processes that this load is still running. @throws InfrastructureError */
  beat(keys: LaneKeys, token: string): Promise<'loading' | 'superseded'> {
    return scripts.beat.run(this.redis, [keys.sale], [token]);
  }

  /** Counts all reservations in Redis, page by page. @throws InfrastructureError */
  async recount(keys: LaneKeys, token: string): Promise<'recounted' | 'superseded'> {
    let cursor = '0';
    do {
      const [word, next] = await scripts.recount.run<['recounted' | 'superseded', string]>(
        this.redis,
        [keys.sale, keys.stock, keys.resv, keys.buyer, keys.ip, keys.admitted],
        [token, cursor, recountPage],
      );
      if (word === 'superseded') return word;
      cursor = next;
    } while (cursor !== '0');
    return 'recounted';
  }

  /**
   * Ends a load. `superseded`: another load of the lane began. `restarted`: Redis restarted, so the load must begin again.
   * @param numbersUndecided how many reservations Redis may have lost that Postgres has not decided; their numbers are skipped
   * @throws InfrastructureError
   */
  open(
    keys: LaneKeys,
    token: string,
    { version, state, opensAtMs, closesAtMs }: SaleChange,
    numbersUndecided: number,
  ): Promise<'selling' | 'superseded' | 'restarted'> {
    const times = [opensAtMs ?? '', closesAtMs ?? ''];
    return scripts.open.run(this.redis, [keys.sale], [token, version, state, numbersUndecided, ...times]);
  }

  /**
   * Whether this server has the selling script. It is false after a restart, a failover, or a flush of the scripts.
   * @throws InfrastructureError
   */
  async knowsSellingScript(server: Redis): Promise<boolean> {
    const [known] = (await server.script('EXISTS', scripts.reserve.sha).catch(outage('script exists'))) as number[];
    return known === 1;
  }

  /** The lanes whose server does not have the selling script. @throws InfrastructureError */
  async withoutSellingScript<L extends { keys: LaneKeys }>(lanes: readonly L[]): Promise<L[]> {
    const missing: L[] = [];
    for (const [server, lanesOfServer] of Map.groupBy(lanes, ({ keys }) => this.serverOf(keys)))
      if (!(await this.knowsSellingScript(server))) missing.push(...lanesOfServer);
    return missing;
  }

  /**
   * Sends the selling script to the servers of these lanes, so that they can sell. Call this only after all lanes of the load have their
   * new epoch.
   * @throws InfrastructureError
   */
  async loadSellingScript(lanes: readonly { keys: LaneKeys }[]): Promise<void> {
    for (const server of new Set(lanes.map(({ keys }) => this.serverOf(keys)))) {
      await server.script('LOAD', scripts.reserve.text).catch(outage('script load'));
    }
  }

  /** Deletes all keys of the lane in one step. @throws InfrastructureError */
  async remove(keys: LaneKeys): Promise<void> {
    await this.redis.unlink(...Object.values(keys)).catch(outage('unlink'));
  }

  private serverOf({ sale }: LaneKeys): Redis {
    const server = this.servers.of(sale);
    if (!server) throw new InfrastructureError('no server of the cluster has the lane now', { outcome: 'not-done' });
    return server;
  }
}

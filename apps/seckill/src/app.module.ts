import { ConsumerProbes, createRedis, createRedisCluster, JobsModule, Readiness } from '@floodgate/platform';
import { Injectable, Module, type DynamicModule, type OnApplicationShutdown } from '@nestjs/common';
import { Redis } from 'ioredis';
import { BoardBeat } from './board/board.beat.js';
import { BoardController } from './board/board.controller.js';
import { BoardOutlet } from './board/board.outlet.js';
import { ChallengeController } from './challenge/challenge.controller.js';
import { UsedChallengeStore } from './challenge/used-challenge.store.js';
import { CodePoolStore } from './codes/code-pool.store.js';
import { CodeController } from './codes/code.controller.js';
import type { Config } from './config.js';
import { Fence } from './fence/fence.js';
import { LaneList } from './fence/lane.list.js';
import { LaneLoader } from './fence/lane.loader.js';
import { LaneRegistry } from './fence/lane.registry.js';
import { LaneWatch } from './fence/lane.watch.js';
import { LoadLanesConsumer } from './fence/load-lanes.consumer.js';
import { RedisClock } from './fence/redis.clock.js';
import { RedisLink } from './fence/redis.link.js';
import { LaneGauges } from './gauges/lane.gauges.js';
import { RedisGauges } from './gauges/redis.gauges.js';
import { quicknet } from './waiting-line/beacon/beacon.chain.js';
import { BeaconClient } from './waiting-line/beacon/beacon.client.js';
import { BeaconController } from './waiting-line/beacon/beacon.controller.js';
import { WaitingLineController } from './waiting-line/waiting-line.controller.js';
import { WaitingLineDraw } from './waiting-line/waiting-line.draw.js';
import { WaitingLineGauges } from './waiting-line/waiting-line.gauges.js';
import { WaitingLineKeeper } from './waiting-line/waiting-line.keeper.js';
import { WaitingLineRecorder } from './waiting-line/waiting-line.recorder.js';
import { WaitingLineStore } from './waiting-line/waiting-line.store.js';
import { CheckRedisController } from './records/check-redis.controller.js';
import { LaneReader } from './records/lane.reader.js';
import { RecallController } from './records/recall.controller.js';
import { RenameBuyerController } from './records/rename-buyer.controller.js';
import { RecordsController } from './records/records.controller.js';
import { RemoveSaleController } from './records/remove-sale.controller.js';
import { ConfirmedEntries } from './relay/confirmed.entries.js';
import { Reaper } from './relay/reaper.js';
import { ReservationRelay } from './relay/reservation.relay.js';
import { LaneReserver } from './reserve/lane.reserver.js';
import { LaneTransfer } from './reserve/lane.transfer.js';
import { ReserveController } from './reserve/reserve.controller.js';
import { SaleReserver } from './reserve/sale.reserver.js';
import { BoardStore } from './stock/board.store.js';
import { LoadStore } from './stock/load.store.js';
import { RecordStore } from './stock/record.store.js';
import { RedisPersistence } from './stock/redis.persistence.js';
import { RedisServers } from './stock/redis.servers.js';
import { RelayStore } from './stock/relay.store.js';
import { StockStore } from './stock/stock.store.js';
import { ChangeSaleConsumer } from './sync/change-sale.consumer.js';
import { SyncStockConsumer } from './sync/sync-stock.consumer.js';

/**
 * Reports whether this process is ready, tells paused consumers when Redis answers again, and closes the connection to Redis at shutdown.
 */
@Injectable()
class RedisLifecycle implements OnApplicationShutdown {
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
    const answers = async () => (await redis.ping()) === 'PONG';
    for (const queue of ['seckill.sync-stock', 'seckill.change-sale', 'seckill.load-lanes'] as const)
      probes.register(queue, answers);
  }

  onApplicationShutdown(): void {
    this.link.leave();
  }
}

/** Decides which buyers get a reservation. Owns Redis, and uses no SQL. */
@Module({})
export class AppModule {
  static with({
    REDIS_URL: url,
    REDIS_CLUSTER: isCluster,
    REDIS_AOF_REQUIRED: aofRequired = true,
    BEACON_URLS: urls = [],
    BEACON_CHAIN: chain = quicknet,
  }: Pick<Config, 'REDIS_URL'> &
    Partial<Pick<Config, 'REDIS_CLUSTER' | 'REDIS_AOF_REQUIRED' | 'BEACON_URLS' | 'BEACON_CHAIN'>>): DynamicModule {
    return {
      module: AppModule,
      imports: [JobsModule],
      controllers: [
        ReserveController,
        SyncStockConsumer,
        ChangeSaleConsumer,
        LoadLanesConsumer,
        BoardController,
        RecordsController,
        RecallController,
        RenameBuyerController,
        RemoveSaleController,
        CheckRedisController,
        ChallengeController,
        CodeController,
        WaitingLineController,
        BeaconController,
      ],
      providers: [
        {
          provide: Redis,
          useFactory: () =>
            isCluster ? createRedisCluster(url, { name: 'seckill' }) : createRedis(url, { name: 'seckill' }),
        },
        { provide: RedisPersistence, useValue: new RedisPersistence(aofRequired) },
        RedisLifecycle,
        RedisServers,
        RedisLink,
        RedisClock,
        StockStore,
        RecordStore,
        LoadStore,
        BoardStore,
        RelayStore,
        CodePoolStore,
        LaneRegistry,
        LaneList,
        LaneLoader,
        LaneWatch,
        Fence,
        LaneReader,
        UsedChallengeStore,
        WaitingLineStore,
        { provide: BeaconClient, useFactory: () => new BeaconClient({ urls, chain }) },
        WaitingLineRecorder,
        WaitingLineDraw,
        WaitingLineKeeper,
        WaitingLineGauges,
        BoardBeat,
        BoardOutlet,
        SaleReserver,
        LaneReserver,
        LaneTransfer,
        ReservationRelay,
        ConfirmedEntries,
        Reaper,
        LaneGauges,
        RedisGauges,
      ],
    };
  }
}

import { configToken } from '@floodgate/platform';
import { Module } from '@nestjs/common';
import type { Config } from '../config.js';
import { FenceModule } from '../fence/fence.module.js';
import { RedisModule } from '../redis/redis.module.js';
import { quicknet } from './beacon/beacon-chain.js';
import { BeaconClient } from './beacon/beacon.client.js';
import { BeaconController } from './beacon/beacon.controller.js';
import { ClaimStore } from './claims/claim.store.js';
import { LastPlaceRecorder } from './last-place-recorder.js';
import { LineSales } from './line-sales.js';
import { WaitingLineController } from './waiting-line.controller.js';
import { WaitingLineDraw } from './waiting-line-draw.js';
import { WaitingLineGauges } from './waiting-line-gauges.js';
import { WaitingLineService } from './waiting-line.service.js';
import { WaitingLineRecorder } from './waiting-line-recorder.js';
import { WaitingLineStore } from './waiting-line.store.js';

/** The waiting line of a sale: its draw, its places and its pace. */
@Module({
  imports: [FenceModule, RedisModule],
  controllers: [BeaconController, WaitingLineController],
  providers: [
    ClaimStore,
    LastPlaceRecorder,
    LineSales,
    WaitingLineDraw,
    WaitingLineGauges,
    WaitingLineService,
    WaitingLineRecorder,
    WaitingLineStore,
    {
      provide: BeaconClient,
      useFactory: ({ BEACON_URLS: urls = [], BEACON_CHAIN: chain = quicknet }: Partial<Config>) =>
        new BeaconClient({ urls, chain }),
      inject: [configToken],
    },
  ],
  exports: [BeaconClient, ClaimStore, WaitingLineService],
})
export class WaitingLineModule {}

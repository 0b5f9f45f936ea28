import { configToken } from '@floodgate/platform';
import { Module } from '@nestjs/common';
import type { Config } from '../config.js';
import { quicknet } from './beacon-chain.js';
import { BeaconClient } from './beacon.client.js';
import { BeaconController } from './beacon.controller.js';

/** The public random beacon that decides the draws of queues and raffles. */
@Module({
  controllers: [BeaconController],
  providers: [
    {
      provide: BeaconClient,
      useFactory: ({ BEACON_URLS: urls = [], BEACON_CHAIN: chain = quicknet }: Partial<Config>) =>
        new BeaconClient({ urls, chain }),
      inject: [configToken],
    },
  ],
  exports: [BeaconClient],
})
export class BeaconModule {}

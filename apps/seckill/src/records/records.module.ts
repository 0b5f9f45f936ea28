import { Module } from '@nestjs/common';
import { BeaconModule } from '../beacon/beacon.module.js';
import { CodesModule } from '../codes/codes.module.js';
import { FenceModule } from '../fence/fence.module.js';
import { StockModule } from '../stock/stock.module.js';
import { CheckRedisController } from './check-redis.controller.js';
import { LaneReader } from './lane-reader.js';
import { RecallController } from './recall.controller.js';
import { RecordsController } from './records.controller.js';
import { RemoveSaleController } from './remove-sale.controller.js';
import { RenameBuyerController } from './rename-buyer.controller.js';

/** Reads and removes what Redis has about a sale, for the other services. */
@Module({
  imports: [BeaconModule, CodesModule, FenceModule, StockModule],
  controllers: [CheckRedisController, RecallController, RecordsController, RemoveSaleController, RenameBuyerController],
  providers: [LaneReader],
})
export class RecordsModule {}

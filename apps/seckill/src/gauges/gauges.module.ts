import { Module } from '@nestjs/common';
import { FenceModule } from '../fence/fence.module.js';
import { StockModule } from '../stock/stock.module.js';
import { LaneGauges } from './lane-gauges.js';
import { RedisGauges } from './redis-gauges.js';

/** The metrics of the lanes and of Redis. */
@Module({
  imports: [FenceModule, StockModule],
  providers: [LaneGauges, RedisGauges],
})
export class GaugesModule {}

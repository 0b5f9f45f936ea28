import { Module } from '@nestjs/common';
import { StockUpdateModule } from '../stock-updates/stock-update.module.js';
import { FenceModule } from '../fence/fence.module.js';
import { StockModule } from '../stock/stock.module.js';
import { ChangeSaleConsumer } from './change-sale.consumer.js';
import { LaneSync } from './lane-sync.js';
import { SyncStockConsumer } from './sync-stock.consumer.js';

/** Applies to Redis what the order service has decided, and the changes of a sale. */
@Module({
  imports: [FenceModule, StockModule, StockUpdateModule],
  controllers: [ChangeSaleConsumer, SyncStockConsumer],
  providers: [LaneSync],
})
export class SyncModule {}

import { Module } from '@nestjs/common';
import { FenceModule } from '../fence/fence.module.js';
import { StockBroadcaster } from './stock-broadcaster.js';
import { StockUpdateController } from './stock-update.controller.js';
import { StockUpdatePublisher } from './stock-update-publisher.js';

/** Sends the gateways the stock and the state of each lane. */
@Module({
  imports: [FenceModule],
  controllers: [StockUpdateController],
  providers: [StockBroadcaster, StockUpdatePublisher],
  exports: [StockBroadcaster],
})
export class StockUpdateModule {}

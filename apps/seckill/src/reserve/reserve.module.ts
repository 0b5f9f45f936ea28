import { Module } from '@nestjs/common';
import { StockUpdateModule } from '../stock-updates/stock-update.module.js';
import { FenceModule } from '../fence/fence.module.js';
import { RelayModule } from '../relay/relay.module.js';
import { StockModule } from '../stock/stock.module.js';
import { LaneReserver } from './lane-reserver.js';
import { LaneTransfer } from './lane-transfer.js';
import { QueueEnforcer } from './queue-enforcer.js';
import { QueueReserver } from './queue-reserver.js';
import { ReserveController } from './reserve.controller.js';
import { SaleReserver } from './sale-reserver.js';

/** Decides the buyers' attempts to reserve. */
@Module({
  imports: [FenceModule, RelayModule, StockModule, StockUpdateModule],
  controllers: [ReserveController],
  providers: [LaneReserver, LaneTransfer, QueueEnforcer, QueueReserver, SaleReserver],
})
export class ReserveModule {}

import { Module } from '@nestjs/common';
import { StockUpdateModule } from '../stock-updates/stock-update.module.js';
import { FenceModule } from '../fence/fence.module.js';
import { RelayModule } from '../relay/relay.module.js';
import { StockModule } from '../stock/stock.module.js';
import { WaitingLineModule } from '../waiting-line/waiting-line.module.js';
import { LaneReserver } from './lane-reserver.js';
import { LaneTransfer } from './lane-transfer.js';
import { PlaceReserver } from './place-reserver.js';
import { ReserveController } from './reserve.controller.js';
import { SaleReserver } from './sale-reserver.js';
import { SaleStock } from './sale-stock.js';

/** Decides the buyers' attempts to reserve. */
@Module({
  imports: [FenceModule, RelayModule, StockModule, StockUpdateModule, WaitingLineModule],
  controllers: [ReserveController],
  providers: [LaneReserver, LaneTransfer, PlaceReserver, SaleReserver, SaleStock],
})
export class ReserveModule {}

import { Module } from '@nestjs/common';
import { FenceModule } from '../fence/fence.module.js';
import { WaitingLineModule } from '../waiting-line/waiting-line.module.js';
import { BoardBeat } from './board.beat.js';
import { BoardController } from './board.controller.js';
import { BoardOutlet } from './board.outlet.js';

/** Sends the gateways the stock and the state of each lane. */
@Module({
  imports: [FenceModule, WaitingLineModule],
  controllers: [BoardController],
  providers: [BoardBeat, BoardOutlet],
  exports: [BoardBeat],
})
export class StockUpdateModule {}

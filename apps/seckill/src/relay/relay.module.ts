import { Module } from '@nestjs/common';
import { FenceModule } from '../fence/fence.module.js';
import { StockModule } from '../stock/stock.module.js';
import { ConfirmedEntries } from './confirmed.entries.js';
import { Reaper } from './reaper.js';
import { ReservationRelay } from './reservation.relay.js';

/** Brings reservations from Redis to the order service. */
@Module({
  imports: [FenceModule, StockModule],
  providers: [ConfirmedEntries, Reaper, ReservationRelay],
  exports: [ConfirmedEntries],
})
export class RelayModule {}

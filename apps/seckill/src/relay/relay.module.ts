import { Module } from '@nestjs/common';
import { FenceModule } from '../fence/fence.module.js';
import { StockModule } from '../stock/stock.module.js';
import { ConfirmedRelayEntries } from './confirmed-relay-entries.js';
import { Reaper } from './reaper.js';
import { ReservationRelay } from './reservation-relay.js';

/** Brings reservations from Redis to the order service. */
@Module({
  imports: [FenceModule, StockModule],
  providers: [ConfirmedRelayEntries, Reaper, ReservationRelay],
  exports: [ConfirmedRelayEntries],
})
export class RelayModule {}

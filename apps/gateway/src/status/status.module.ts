import { Module } from '@nestjs/common';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { FiguresModule } from '../figures/figures.module.js';
import { IdentityModule } from '../identity/identity.module.js';
import { ServicesModule } from '../services.module.js';
import { SwitchesModule } from '../switches/switches.module.js';
import { OrderDocuments } from './order-documents.js';
import { OrderEvents } from './order-events.js';
import { OrderProgress } from './order-progress.js';
import { OrderWatchers } from './order-watchers.js';
import { Parcels } from './parcels.js';
import { ReservationReader } from './reservation-reader.js';
import { ReservationStreams } from './reservation-streams.js';
import { StatusController } from './status.controller.js';

/** The state of a reservation, as a response or as a stream of events. */
@Module({
  imports: [FiguresModule, IdentityModule, SaleCacheModule, ServicesModule, SwitchesModule],
  controllers: [StatusController],
  providers: [
    OrderDocuments,
    OrderEvents,
    OrderProgress,
    OrderWatchers,
    Parcels,
    ReservationReader,
    ReservationStreams,
  ],
  exports: [OrderDocuments, OrderEvents, OrderWatchers, Parcels, ReservationReader],
})
export class StatusModule {}

import { Module } from '@nestjs/common';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { AdmissionModule } from '../admission/admission.module.js';
import { IdentityModule } from '../identity/identity.module.js';
import { LimitsModule } from '../limits/limits.module.js';
import { ReservationModule } from '../reservation/reservation.module.js';
import { ServicesModule } from '../services.module.js';
import { Entrants } from './entrants.js';
import { RaffleEntryChecks } from './raffle-entry-checks.js';
import { RaffleEntryController } from './raffle-entry.controller.js';
import { RaffleController } from './raffle.controller.js';
import { Raffles } from './raffles.js';

/** Raffle entries, their lists and their proofs. */
@Module({
  imports: [AdmissionModule, IdentityModule, LimitsModule, ReservationModule, SaleCacheModule, ServicesModule],
  controllers: [RaffleController, RaffleEntryController],
  providers: [Entrants, RaffleEntryChecks, Raffles],
  exports: [Raffles],
})
export class RaffleModule {}

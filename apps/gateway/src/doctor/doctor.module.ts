import { Module } from '@nestjs/common';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { HealthModule } from '../health/health.module.js';
import { IdentityModule } from '../identity/identity.module.js';
import { LimitsModule } from '../limits/limits.module.js';
import { ServicesModule } from '../services.module.js';
import { DoctorController } from './doctor.controller.js';
import { ProbeTickets } from './probe-tickets.js';
import { ProbeController } from './probe.controller.js';

/** Collects the findings of all services for `floodgate doctor`. */
@Module({
  imports: [HealthModule, IdentityModule, LimitsModule, ServicesModule],
  controllers: [DoctorController, ProbeController],
  providers: [
    {
      provide: ProbeTickets,
      useFactory: (config: GatewayConfig) => new ProbeTickets(config.ENTRY_TOKEN_SECRET),
      inject: [gatewayConfigToken],
    },
  ],
})
export class DoctorModule {}

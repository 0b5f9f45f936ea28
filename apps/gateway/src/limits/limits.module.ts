import { Module } from '@nestjs/common';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { SwitchesModule } from '../switches/switches.module.js';
import { AttemptLimits } from './attempt-limits.js';
import { Backlog } from './backlog.js';
import { ClientAddresses } from './client-address.js';
import { InFlight } from './in-flight.js';
import { RequestLimits } from './request-limits.js';

/** Rate limits, and the limits of work under way. */
@Module({
  imports: [SwitchesModule],
  providers: [
    AttemptLimits,
    Backlog,
    InFlight,
    RequestLimits,
    {
      provide: ClientAddresses,
      useFactory: (config: GatewayConfig) => new ClientAddresses(config.TRUSTED_PROXIES),
      inject: [gatewayConfigToken],
    },
  ],
  exports: [AttemptLimits, Backlog, ClientAddresses, InFlight, RequestLimits],
})
export class LimitsModule {}

import { Module } from '@nestjs/common';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { DirectModule } from '../direct/direct.module.js';
import { AdmissionModule } from '../admission/admission.module.js';
import { FiguresModule } from '../figures/figures.module.js';
import { LimitsModule } from '../limits/limits.module.js';
import { ServicesModule } from '../services.module.js';
import { SwitchesModule } from '../switches/switches.module.js';
import { ReservationController } from './reservation.controller.js';
import { ReservationRoute } from './reservation-route.js';
import { Receipts, ReserveItems } from './reserve-items.js';
import { SeckillClient } from './seckill.client.js';

/** Direct reservations. */
@Module({
  imports: [
    DirectModule,
    AdmissionModule,
    FiguresModule,
    LimitsModule,
    SaleCacheModule,
    ServicesModule,
    SwitchesModule,
  ],
  controllers: [ReservationController],
  providers: [
    ReservationRoute,
    ReserveItems,
    SeckillClient,
    {
      provide: Receipts,
      useFactory: (config: GatewayConfig) => new Receipts(config.RECEIPT_SECRET),
      inject: [gatewayConfigToken],
    },
  ],
  exports: [Receipts, ReservationRoute, ReserveItems],
})
export class ReservationModule {}

import { Module } from '@nestjs/common';
import { AdmissionModule } from '../admission/admission.module.js';
import { DirectModule } from '../direct/direct.module.js';
import { FiguresModule } from '../figures/figures.module.js';
import { IdentityModule } from '../identity/identity.module.js';
import { LimitsModule } from '../limits/limits.module.js';
import { ReservationModule } from '../reservation/reservation.module.js';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { ServicesModule } from '../services.module.js';
import { StatusModule } from '../status/status.module.js';
import { PlaceShopOrder } from './place-shop-order.js';
import { ShopOrderReader } from './shop-order-reader.js';
import { ShopOrderRoute } from './shop-order-route.js';
import { ShopOrderController } from './shop-order.controller.js';

/** Orders that a shop's server places under its own numbers. Confirming, releasing and refunding them is forwarded to the order service. */
@Module({
  imports: [
    AdmissionModule,
    DirectModule,
    FiguresModule,
    IdentityModule,
    LimitsModule,
    ReservationModule,
    SaleCacheModule,
    ServicesModule,
    StatusModule,
  ],
  controllers: [ShopOrderController],
  providers: [PlaceShopOrder, ShopOrderReader, ShopOrderRoute],
  exports: [ShopOrderRoute],
})
export class ShopOrderModule {}

import { Module } from '@nestjs/common';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { DirectModule } from '../direct/direct.module.js';
import { AdmissionModule } from '../admission/admission.module.js';
import { IdentityModule } from '../identity/identity.module.js';
import { OrderModule } from '../order/order.module.js';
import { PagesModule } from '../pages/pages.module.js';
import { PicturesModule } from '../pictures/pictures.module.js';
import { QueueModule } from '../queue/queue.module.js';
import { RaffleModule } from '../raffle/raffle.module.js';
import { ReservationModule } from '../reservation/reservation.module.js';
import { SaleModule } from '../sale/sale.module.js';
import { ShopOrderModule } from '../shop-order/shop-order.module.js';
import { StatusModule } from '../status/status.module.js';
import { SwitchesModule } from '../switches/switches.module.js';
import { SaleCacheConsumer } from './sale-cache.consumer.js';
import { HealthController } from './health.controller.js';
import { PublicReads } from './public-reads.js';
import { RushListener } from './rush-listener.js';
import { SaleReads } from './sale-reads.js';

/** What reaches the gateway first: the HTTP listener, health checks and the broker's messages. */
@Module({
  imports: [
    DirectModule,
    AdmissionModule,
    IdentityModule,
    OrderModule,
    PagesModule,
    PicturesModule,
    QueueModule,
    RaffleModule,
    ReservationModule,
    SaleCacheModule,
    SaleModule,
    ShopOrderModule,
    StatusModule,
    SwitchesModule,
  ],
  controllers: [SaleCacheConsumer, HealthController],
  providers: [PublicReads, RushListener, SaleReads],
})
export class ServerModule {}

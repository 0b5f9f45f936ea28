import { ConfigModule } from '@floodgate/platform';
import { Module, type DynamicModule } from '@nestjs/common';
import { AdminModule } from './admin/admin.module.js';
import { SaleCacheModule } from './sale-cache/sale-cache.module.js';
import { gatewayConfigToken, type GatewayConfig } from './config.js';
import { DirectModule } from './direct/direct.module.js';
import { DoctorModule } from './doctor/doctor.module.js';
import { AdmissionModule } from './admission/admission.module.js';
import { FiguresModule } from './figures/figures.module.js';
import { HealthModule } from './health/health.module.js';
import { HttpModule } from './http/http.module.js';
import { DevLoginModule } from './identity/dev-login.module.js';
import { IdentityModule } from './identity/identity.module.js';
import { LimitsModule } from './limits/limits.module.js';
import { OpenApiModule } from './openapi/openapi.module.js';
import { OrderModule } from './order/order.module.js';
import { PagesModule } from './pages/pages.module.js';
import { PartnerModule } from './partner/partner.module.js';
import { PicturesModule } from './pictures/pictures.module.js';
import { QueueModule } from './queue/queue.module.js';
import { RaffleModule } from './raffle/raffle.module.js';
import { ReminderModule } from './remind/reminder.module.js';
import { ReservationModule } from './reservation/reservation.module.js';
import { SaleModule } from './sale/sale.module.js';
import { ServerModule } from './server/server.module.js';
import { StatusModule } from './status/status.module.js';
import { SwitchesModule } from './switches/switches.module.js';

/** The public API and the pages. A gateway stores no data: it loads everything from the other services. */
@Module({
  imports: [
    AdminModule,
    DirectModule,
    DoctorModule,
    AdmissionModule,
    FiguresModule,
    HealthModule,
    HttpModule,
    IdentityModule,
    LimitsModule,
    OpenApiModule,
    OrderModule,
    PagesModule,
    PartnerModule,
    PicturesModule,
    QueueModule,
    RaffleModule,
    ReminderModule,
    ReservationModule,
    SaleCacheModule,
    SaleModule,
    ServerModule,
    StatusModule,
    SwitchesModule,
  ],
})
class AppModule {}

/** Returns the module of a gateway with this configuration. */
export function gatewayModule(config: GatewayConfig): DynamicModule {
  return {
    module: AppModule,
    imports: [
      ConfigModule.forRoot({ provide: gatewayConfigToken, useValue: config }),
      ...(config.DEV_LOGIN ? [DevLoginModule] : []),
    ],
  };
}

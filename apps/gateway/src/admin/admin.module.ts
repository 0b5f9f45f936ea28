import { Module } from '@nestjs/common';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { AdmissionModule } from '../admission/admission.module.js';
import { FiguresModule } from '../figures/figures.module.js';
import { HealthModule } from '../health/health.module.js';
import { IdentityModule } from '../identity/identity.module.js';
import { ServicesModule } from '../services.module.js';
import { StatusModule } from '../status/status.module.js';
import { SwitchesModule } from '../switches/switches.module.js';
import { ActivityController } from './activity.controller.js';
import { AudienceAdminController } from './audience/audience-admin.controller.js';
import { BlockListController } from './block-list.controller.js';
import { CodeImportController } from './codes/code-import.controller.js';
import { OrderCodesController } from './codes/order-codes.controller.js';
import { UnsoldCodesController } from './codes/unsold-codes.controller.js';
import { ForwardingController } from './forwarding.controller.js';
import { LiveSales } from './live/live-sales.js';
import { LiveStreams } from './live/live-streams.js';
import { LiveController } from './live/live.controller.js';
import { OrderFileController } from './order-file.controller.js';
import { ParcelController } from './parcels/parcel.controller.js';
import { PersonController } from './person.controller.js';
import { RecordsController } from './records.controller.js';
import { RehearsalController } from './rehearsal.controller.js';
import { SaleAdminController } from './sale-admin.controller.js';
import { SingleOrdersController } from './single-orders.controller.js';
import { StockController } from './stock.controller.js';
import { Uploads } from './uploads/uploads.js';
import { SaleQueuesController } from './sale-queues.controller.js';

/** The operations for staff. Most are forwarded to the service that has the data. */
@Module({
  imports: [
    AdmissionModule,
    FiguresModule,
    HealthModule,
    IdentityModule,
    SaleCacheModule,
    ServicesModule,
    StatusModule,
    SwitchesModule,
  ],
  controllers: [
    ActivityController,
    AudienceAdminController,
    BlockListController,
    CodeImportController,
    ForwardingController,
    LiveController,
    OrderCodesController,
    OrderFileController,
    ParcelController,
    PersonController,
    RecordsController,
    RehearsalController,
    SaleAdminController,
    SingleOrdersController,
    StockController,
    UnsoldCodesController,
    SaleQueuesController,
  ],
  providers: [LiveSales, LiveStreams, Uploads],
})
export class AdminModule {}

import { Module } from '@nestjs/common';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { DirectModule } from '../direct/direct.module.js';
import { IdentityModule } from '../identity/identity.module.js';
import { LimitsModule } from '../limits/limits.module.js';
import { ServicesModule } from '../services.module.js';
import { StatusModule } from '../status/status.module.js';
import { OrderController } from './order.controller.js';
import { PaymentCallbackController } from './payment-callback.controller.js';
import { PaymentCallbacksService } from './payment-callbacks.service.js';
import { PaymentPageController } from './payment-page.controller.js';
import { PaymentProvidersController } from './payment-providers.controller.js';
import { PaymentRoutes } from './payment-routes.js';
import { PaymentsService } from './payments.service.js';
import { RecipientController } from './recipient.controller.js';

/** A buyer's order: its recipient and its payment, and the webhooks of payment providers. */
@Module({
  imports: [DirectModule, IdentityModule, LimitsModule, SaleCacheModule, ServicesModule, StatusModule],
  controllers: [
    OrderController,
    PaymentCallbackController,
    PaymentPageController,
    PaymentProvidersController,
    RecipientController,
  ],
  providers: [PaymentCallbacksService, PaymentRoutes, PaymentsService],
  exports: [PaymentRoutes],
})
export class OrderModule {}

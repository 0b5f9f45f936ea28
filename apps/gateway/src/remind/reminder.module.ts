import { Module } from '@nestjs/common';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { AdmissionModule } from '../admission/admission.module.js';
import { IdentityModule } from '../identity/identity.module.js';
import { ServicesModule } from '../services.module.js';
import { ReminderController } from './reminder.controller.js';
import { StopLinkController } from './stop-link.controller.js';

/** Reminders that a sale opens soon. */
@Module({
  imports: [AdmissionModule, IdentityModule, SaleCacheModule, ServicesModule],
  controllers: [ReminderController, StopLinkController],
})
export class ReminderModule {}

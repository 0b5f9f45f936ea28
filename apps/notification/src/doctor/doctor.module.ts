import { DatabaseHealth, InstanceHealth } from '@floodgate/platform';
import { Module } from '@nestjs/common';
import { AlertsModule } from '../alerts/alerts.module.js';
import { ChannelsModule } from '../channels/channels.module.js';
import { DeliveryModule } from '../delivery/delivery.module.js';
import { ReminderModule } from '../remind/reminder.module.js';
import { DoctorController } from './doctor.controller.js';
import { HealthController } from './health.controller.js';
import { MailCheckController } from './mail-check.controller.js';

/** Whether mails and alerts can leave, for `floodgate doctor`, the health verdict and a sale's checklist. */
@Module({
  imports: [AlertsModule, ChannelsModule, DeliveryModule, ReminderModule],
  controllers: [DoctorController, HealthController, MailCheckController],
  providers: [DatabaseHealth, InstanceHealth],
})
export class DoctorModule {}

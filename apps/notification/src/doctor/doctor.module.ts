import { Module } from '@nestjs/common';
import { AlertsModule } from '../alerts/alerts.module.js';
import { ChannelsModule } from '../channels/channels.module.js';
import { ReminderModule } from '../remind/reminder.module.js';
import { DoctorController } from './doctor.controller.js';
import { MailCheckController } from './mail-check.controller.js';

/** Whether mails and alerts can leave, for `floodgate doctor` and for a sale's checklist. */
@Module({
  imports: [AlertsModule, ChannelsModule, ReminderModule],
  controllers: [DoctorController, MailCheckController],
})
export class DoctorModule {}

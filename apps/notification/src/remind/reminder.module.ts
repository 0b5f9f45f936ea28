import { Module } from '@nestjs/common';
import { ContactModule } from '../contact/contact.module.js';
import { DeliveryModule } from '../delivery/delivery.module.js';
import { SaleModule } from '../sale/sale.module.js';
import { ReminderController } from './reminder.controller.js';
import { ReminderMailer } from './reminder-mailer.js';
import { ReminderQueue } from './reminder-queue.js';
import { ReminderStore } from './reminder.store.js';
import { ShopRemindersJob } from './shop-reminders.job.js';

/** Reminders that a sale opens soon. */
@Module({
  imports: [ContactModule, DeliveryModule, SaleModule],
  controllers: [ReminderController],
  providers: [ReminderMailer, ReminderQueue, ReminderStore, ShopRemindersJob],
  exports: [ReminderMailer, ReminderQueue, ReminderStore],
})
export class ReminderModule {}

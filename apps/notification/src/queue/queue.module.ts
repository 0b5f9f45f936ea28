import { Module } from '@nestjs/common';
import { ChannelsModule } from '../channels/channels.module.js';
import { DeliveryModule } from '../delivery/delivery.module.js';
import { ReminderModule } from '../remind/reminder.module.js';
import { SaleModule } from '../sale/sale.module.js';
import { NotifyQueueConsumer } from './notify-queue.consumer.js';
import { QueueMailStore } from './queue-mail.store.js';
import { QueueMailer } from './queue-mailer.js';

/** Emails to buyers in a sale's queue: a price to accept, and the closing message. */
@Module({
  imports: [ChannelsModule, DeliveryModule, ReminderModule, SaleModule],
  controllers: [NotifyQueueConsumer],
  providers: [QueueMailer, QueueMailStore],
  exports: [QueueMailer],
})
export class QueueModule {}

import { Module } from '@nestjs/common';
import { ChannelsModule } from '../channels/channels.module.js';
import { ContactModule } from '../contact/contact.module.js';
import { DeliveryModule } from '../delivery/delivery.module.js';
import { SaleModule } from '../sale/sale.module.js';
import { BuyerDataController } from './buyer-data.controller.js';
import { DeliverJob } from './deliver.job.js';
import { MailWriter } from './mail-writer.js';
import { MessageMailer } from './message-mailer.js';
import { NotifyBuyerConsumer } from './notify-buyer.consumer.js';
import { ConfirmAddressConsumer } from './saved-address/confirm-address.consumer.js';
import { EmailHeartbeatJob } from './email-heartbeat.job.js';
import { EventIntake } from './event-intake.js';
import { DeadlineMailer } from './deadline-mailer.js';

/** Mails about orders, and the export and erasure of a buyer's data. */
@Module({
  imports: [ChannelsModule, ContactModule, DeliveryModule, SaleModule],
  controllers: [ConfirmAddressConsumer, BuyerDataController, NotifyBuyerConsumer],
  providers: [DeliverJob, EmailHeartbeatJob, EventIntake, DeadlineMailer, MailWriter, MessageMailer],
  exports: [MessageMailer],
})
export class NotifyBuyerModule {}

import { Module } from '@nestjs/common';
import { ChannelsModule } from '../channels/channels.module.js';
import { ContactModule } from '../contact/contact.module.js';
import { DeliveryModule } from '../delivery/delivery.module.js';
import { ReminderModule } from '../remind/reminder.module.js';
import { TeamModule } from '../team/team.module.js';
import { QueueUpdates } from './queue-updates.js';
import { MovedSaleJob } from './moved-sale.job.js';
import { MovedSaleStore } from './moved-sale.store.js';

/** Notifies the team and the waiting line when a sale is moved or called off. */
@Module({
  imports: [ChannelsModule, ContactModule, DeliveryModule, ReminderModule, TeamModule],
  providers: [QueueUpdates, MovedSaleJob, MovedSaleStore],
})
export class MovedSaleModule {}

import { Module } from '@nestjs/common';
import { ChannelsModule } from '../channels/channels.module.js';
import { ComposeModule } from '../compose/compose.module.js';
import { ContactModule } from '../contact/contact.module.js';
import { BuyerMessageStore } from './buyer-message.store.js';
import { EmailHealth } from './email-health.js';
import { ListMailer } from './list-mailer.js';
import { MailBacklogJob } from './mail-backlog.job.js';
import { MailDispatcher } from './mail-dispatcher.js';

/** The stored mails to buyers, and the dispatcher that sends the mails of every queue, with retries. */
@Module({
  imports: [ChannelsModule, ComposeModule, ContactModule],
  providers: [BuyerMessageStore, EmailHealth, ListMailer, MailBacklogJob, MailDispatcher],
  exports: [BuyerMessageStore, EmailHealth, ListMailer, MailDispatcher],
})
export class DeliveryModule {}

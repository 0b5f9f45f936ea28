import { Module } from '@nestjs/common';
import { ChannelsModule } from '../channels/channels.module.js';
import { ContactModule } from '../contact/contact.module.js';
import { BuyerMailController } from './buyer-mail.controller.js';
import { BuyerMailbox } from './buyer-mailbox.js';
import { BuyerMails } from './buyer-mails.js';
import { MailHistoryStore } from './mail-history.store.js';
import { SaleMailStore } from './sale-mail.store.js';
import { SampleMailController } from './sample-mail.controller.js';
import { TestMailStore } from './test-mail.store.js';

/** What staff do with mails: read a buyer's history, send again, preview and test. */
@Module({
  imports: [ChannelsModule, ContactModule],
  controllers: [BuyerMailController, SampleMailController],
  providers: [BuyerMailbox, BuyerMails, MailHistoryStore, SaleMailStore, TestMailStore],
})
export class StaffMailsModule {}

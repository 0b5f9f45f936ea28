import { Module } from '@nestjs/common';
import { ChannelsModule } from '../channels/channels.module.js';
import { ContactController } from './contact.controller.js';
import { ContactStore } from './contact.store.js';

/** Each buyer's mail address, language and time zone. */
@Module({
  imports: [ChannelsModule],
  controllers: [ContactController],
  providers: [ContactStore],
  exports: [ContactStore],
})
export class ContactModule {}

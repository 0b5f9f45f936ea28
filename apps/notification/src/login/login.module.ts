import { Module } from '@nestjs/common';
import { ChannelsModule } from '../channels/channels.module.js';
import { ComposeModule } from '../compose/compose.module.js';
import { LoginCodeController } from './login-code.controller.js';
import { LoginCodeStore } from './login-code.store.js';
import { LoginMails } from './login-mails.js';

/** The codes and links of the login by mail. */
@Module({
  imports: [ChannelsModule, ComposeModule],
  controllers: [LoginCodeController],
  providers: [LoginCodeStore, LoginMails],
})
export class LoginModule {}

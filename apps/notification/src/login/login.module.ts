import { Module } from '@nestjs/common';
import { ChannelsModule } from '../channels/channels.module.js';
import { ComposeModule } from '../compose/compose.module.js';
import { DeliveryModule } from '../delivery/delivery.module.js';
import { LoginCodeController } from './login-code.controller.js';
import { LoginCodeStore } from './login-code.store.js';
import { LoginBacklog } from './sending/login-backlog.js';
import { LoginQueueStore } from './sending/login-queue.store.js';
import { SendLoginsJob } from './sending/send-logins.job.js';

/** The codes and links of the login by mail. */
@Module({
  imports: [ChannelsModule, ComposeModule, DeliveryModule],
  controllers: [LoginCodeController],
  providers: [LoginCodeStore, LoginBacklog, LoginQueueStore, SendLoginsJob],
})
export class LoginModule {}

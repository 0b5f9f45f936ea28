import { Module } from '@nestjs/common';
import { ChannelsModule } from '../channels/channels.module.js';
import { DeliveryModule } from '../delivery/delivery.module.js';
import { SaleModule } from '../sale/sale.module.js';
import { RaffleMailQueue } from './raffle-mail-queue.js';
import { RaffleMailer } from './raffle-mailer.js';
import { NotifyEntrantsConsumer } from './notify-entrants.consumer.js';

/** Mails to the entrants of a raffle. */
@Module({
  imports: [ChannelsModule, DeliveryModule, SaleModule],
  controllers: [NotifyEntrantsConsumer],
  providers: [RaffleMailQueue, RaffleMailer],
  exports: [RaffleMailer],
})
export class RaffleModule {}

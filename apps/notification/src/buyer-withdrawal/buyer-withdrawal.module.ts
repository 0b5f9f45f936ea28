import { Module } from '@nestjs/common';
import { ChannelsModule } from '../channels/channels.module.js';
import { ContactModule } from '../contact/contact.module.js';
import { DeliveryModule } from '../delivery/delivery.module.js';
import { SaleModule } from '../sale/sale.module.js';
import { ConfirmBuyerWithdrawalConsumer } from './confirm-buyer-withdrawal.consumer.js';

/** Confirms a buyer's withdrawal by mail. */
@Module({
  imports: [ChannelsModule, ContactModule, DeliveryModule, SaleModule],
  controllers: [ConfirmBuyerWithdrawalConsumer],
})
export class BuyerWithdrawalModule {}

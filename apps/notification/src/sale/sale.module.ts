import { Module } from '@nestjs/common';
import { ForgetSaleConsumer } from './forget-sale.consumer.js';
import { NoteSaleConsumer } from './note-sale.consumer.js';
import { OfferClient } from './offer.client.js';
import { SalePurgeStore } from './sale-purge.store.js';
import { SaleStore } from './sale.store.js';

/** This service's copy of each sale. */
@Module({
  controllers: [ForgetSaleConsumer, NoteSaleConsumer],
  providers: [OfferClient, SalePurgeStore, SaleStore],
  exports: [OfferClient, SaleStore],
})
export class SaleModule {}

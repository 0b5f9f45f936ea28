import { Module } from '@nestjs/common';
import { RecipientModule } from '../recipient/recipient.module.js';
import { ParcelController } from './parcel.controller.js';
import { ParcelStore } from './parcel.store.js';
import { ShipmentDoubts } from './shipment-doubts.js';

/** The parcels of the orders, and how far they are. */
@Module({
  imports: [RecipientModule],
  controllers: [ParcelController],
  providers: [ParcelStore, ShipmentDoubts],
  exports: [ParcelStore],
})
export class ParcelModule {}

import { Module } from '@nestjs/common';
import { ParcelModule } from '../parcel/parcel.module.js';
import { RecipientModule } from '../recipient/recipient.module.js';
import { OrderDocuments } from './order-documents.js';

/** An order as staff see it, with its recipient and its parcels. */
@Module({
  imports: [ParcelModule, RecipientModule],
  providers: [OrderDocuments],
  exports: [OrderDocuments],
})
export class DocumentModule {}

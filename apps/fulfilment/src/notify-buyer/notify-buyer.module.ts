import { Module } from '@nestjs/common';
import { DocumentModule } from '../document/document.module.js';
import { ParcelModule } from '../parcel/parcel.module.js';
import { RequestAddressesJob } from './request-addresses.job.js';
import { NotifyBuyersJob } from './notify-buyers.job.js';

/** The jobs that publish what buyers get a mail about: a parcel, or a missing address. */
@Module({
  imports: [DocumentModule, ParcelModule],
  providers: [RequestAddressesJob, NotifyBuyersJob],
})
export class NotifyBuyerModule {}

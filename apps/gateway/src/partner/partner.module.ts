import { Module } from '@nestjs/common';
import { ServicesModule } from '../services.module.js';
import { PartnerController } from './partner.controller.js';

/** The calls of partners that sell vouchers. */
@Module({
  imports: [ServicesModule],
  controllers: [PartnerController],
})
export class PartnerModule {}

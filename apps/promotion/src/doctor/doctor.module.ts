import { Module } from '@nestjs/common';
import { AuditLogModule } from '../audit-log/audit-log.module.js';
import { SaleModule } from '../sale/sale.module.js';
import { DoctorController } from './doctor.controller.js';

/** The checks of the servers for `floodgate doctor`. */
@Module({
  imports: [AuditLogModule, SaleModule],
  controllers: [DoctorController],
})
export class DoctorModule {}

import { DatabaseHealth, InstanceHealth } from '@floodgate/platform';
import { Module } from '@nestjs/common';
import { AuditLogModule } from '../audit-log/audit-log.module.js';
import { SaleModule } from '../sale/sale.module.js';
import { DoctorController } from './doctor.controller.js';
import { HealthController } from './health.controller.js';

/** The checks of the servers for `floodgate doctor` and the health verdict. */
@Module({
  imports: [AuditLogModule, SaleModule],
  controllers: [DoctorController, HealthController],
  providers: [DatabaseHealth, InstanceHealth],
})
export class DoctorModule {}

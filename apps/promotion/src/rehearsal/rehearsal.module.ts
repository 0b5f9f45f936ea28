import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AuditLogModule } from '../audit-log/audit-log.module.js';
import { SaleEntity } from '../sale/sale.entity.js';
import { SaleModule } from '../sale/sale.module.js';
import { RehearsalController } from './rehearsal.controller.js';
import { RehearsalJob } from './rehearsal.job.js';
import { RehearsalStore } from './rehearsal.store.js';

/** Copies of a sale that virtual buyers try out. */
@Module({
  imports: [TypeOrmModule.forFeature([SaleEntity]), AuditLogModule, SaleModule],
  controllers: [RehearsalController],
  providers: [RehearsalJob, RehearsalStore],
})
export class RehearsalModule {}

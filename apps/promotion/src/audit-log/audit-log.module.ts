import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AuditLogController } from './audit-log.controller.js';
import { AuditLogEntity } from './audit-log.entity.js';
import { AuditLogStore } from './audit-log.store.js';
import { PseudonymEntity } from './pseudonym.entity.js';
import { PseudonymStore } from './pseudonym.store.js';

/** Who has changed what. Other modules add an entry in the transaction of their change. */
@Module({
  imports: [TypeOrmModule.forFeature([AuditLogEntity, PseudonymEntity])],
  controllers: [AuditLogController],
  providers: [AuditLogStore, PseudonymStore],
  exports: [AuditLogStore],
})
export class AuditLogModule {}

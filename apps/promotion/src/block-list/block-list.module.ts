import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AuditLogModule } from '../audit-log/audit-log.module.js';
import { SwitchesModule } from '../switches/switches.module.js';
import { AbuseStore } from './abuse.store.js';
import { BlockListController } from './block-list.controller.js';
import { BlockListEntity } from './block-list.entity.js';
import { BlockListStore } from './block-list.store.js';
import { EndedLoginController } from './ended-login.controller.js';
import { EndedLoginStore } from './ended-login.store.js';

/** Blocked accounts and addresses, reports of abuse, and ended logins. */
@Module({
  imports: [TypeOrmModule.forFeature([BlockListEntity]), AuditLogModule, SwitchesModule],
  controllers: [BlockListController, EndedLoginController],
  providers: [AbuseStore, BlockListStore, EndedLoginStore],
  exports: [EndedLoginStore],
})
export class BlockListModule {}

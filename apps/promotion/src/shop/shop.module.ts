import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AuditLogModule } from '../audit-log/audit-log.module.js';
import { SaleDefaultsEntity } from './sale-defaults.entity.js';
import { SaleDefaultsStore } from './sale-defaults.store.js';
import { ShopController } from './shop.controller.js';
import { ShopEntity } from './shop.entity.js';
import { ShopStore } from './shop.store.js';

/** A merchant's shop: its look, its terms, and the defaults of its sales. */
@Module({
  imports: [TypeOrmModule.forFeature([SaleDefaultsEntity, ShopEntity]), AuditLogModule],
  controllers: [ShopController],
  providers: [SaleDefaultsStore, ShopStore],
  exports: [SaleDefaultsStore, ShopStore],
})
export class ShopModule {}

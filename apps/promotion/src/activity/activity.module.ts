import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { SaleEntity } from '../sale/sale.entity.js';
import { SaleModule } from '../sale/sale.module.js';
import { ActivityController } from './activity.controller.js';
import { ActivityEntity } from './activity.entity.js';
import { ActivityStore } from './activity.store.js';
import { ApprovalController } from './approval.controller.js';

/** Activities: several sessions of a sale that are created and approved together. */
@Module({
  imports: [TypeOrmModule.forFeature([ActivityEntity, SaleEntity]), SaleModule],
  controllers: [ActivityController, ApprovalController],
  providers: [ActivityStore],
})
export class ActivityModule {}

import {
  ConfigModule,
  configToken,
  JobsModule,
  OutboxModule,
  PostgresModule,
  type PostgresOptions,
} from '@floodgate/platform';
import { Module, type DynamicModule } from '@nestjs/common';
import { ActivityEntity } from './activity/activity.entity.js';
import { ActivityModule } from './activity/activity.module.js';
import { ApiKeyEntity } from './api-keys/api-key.entity.js';
import { ApiKeysModule } from './api-keys/api-keys.module.js';
import { AudienceModule } from './audience/audience.module.js';
import { AuditLogEntity } from './audit-log/audit-log.entity.js';
import { AuditLogModule } from './audit-log/audit-log.module.js';
import { PseudonymEntity } from './audit-log/pseudonym.entity.js';
import { BlockListEntity } from './block-list/block-list.entity.js';
import { BlockListModule } from './block-list/block-list.module.js';
import type { Config } from './config.js';
import { DoctorModule } from './doctor/doctor.module.js';
import { migrations } from './migrations/migrations.js';
import { NewSaleModule } from './new-sale/new-sale.module.js';
import { PersonModule } from './person/person.module.js';
import { PictureModule } from './picture/picture.module.js';
import { RehearsalModule } from './rehearsal/rehearsal.module.js';
import { SaleEntity } from './sale/sale.entity.js';
import { SaleModule } from './sale/sale.module.js';
import { SaleDefaultsEntity } from './shop/sale-defaults.entity.js';
import { ShopEntity } from './shop/shop.entity.js';
import { ShopModule } from './shop/shop.module.js';
import { StaffMemberEntity } from './staff/staff-member.entity.js';
import { StaffModule } from './staff/staff.module.js';
import { SwitchEntity } from './switches/switch.entity.js';
import { SwitchesModule } from './switches/switches.module.js';

/** The connection options for the Postgres schema of this app. */
export const postgres: Omit<PostgresOptions, 'url'> = {
  schema: 'promotion',
  migrations,
  entities: [
    SaleEntity,
    ActivityEntity,
    ApiKeyEntity,
    AuditLogEntity,
    BlockListEntity,
    PseudonymEntity,
    SwitchEntity,
    ShopEntity,
    SaleDefaultsEntity,
    StaffMemberEntity,
  ],
  applicationName: 'promotion',
};

/** Sales and their approval. Owns the Postgres schema `promotion`. */
@Module({
  imports: [
    ActivityModule,
    ApiKeysModule,
    AudienceModule,
    AuditLogModule,
    BlockListModule,
    DoctorModule,
    NewSaleModule,
    PersonModule,
    PictureModule,
    RehearsalModule,
    SaleModule,
    ShopModule,
    StaffModule,
    SwitchesModule,
  ],
})
export class AppModule {
  static with(config: Pick<Config, 'DATABASE_URL'> & Partial<Config>): DynamicModule {
    return {
      module: AppModule,
      imports: [
        ConfigModule.forRoot({ provide: configToken, useValue: config }),
        JobsModule,
        PostgresModule.forRoot({ url: config.DATABASE_URL, ...postgres }),
        OutboxModule,
      ],
    };
  }
}

import { configToken } from '@floodgate/platform';
import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AuditLogModule } from '../audit-log/audit-log.module.js';
import type { Config } from '../config.js';
import { SwitchController } from './switch.controller.js';
import { SwitchEntity } from './switch.entity.js';
import { productionToken, SwitchStore } from './switch.store.js';

/** Feature flags that change while the platform runs. */
@Module({
  imports: [TypeOrmModule.forFeature([SwitchEntity]), AuditLogModule],
  controllers: [SwitchController],
  providers: [
    SwitchStore,
    {
      provide: productionToken,
      useFactory: (config: Partial<Config>) => config.NODE_ENV === 'production',
      inject: [configToken],
    },
  ],
  exports: [SwitchStore],
})
export class SwitchesModule {}

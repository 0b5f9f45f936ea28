import { DatabaseHealth, InstanceHealth } from '@floodgate/platform';
import { Module, type DynamicModule } from '@nestjs/common';
import { HealthController } from './health.controller.js';

/** This service's share of the health verdict. */
@Module({ controllers: [HealthController], providers: [DatabaseHealth, InstanceHealth] })
export class HealthModule {
  static with(imports: DynamicModule[]): DynamicModule {
    return { module: HealthModule, imports };
  }
}

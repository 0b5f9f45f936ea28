import { Module } from '@nestjs/common';
import { HttpModule } from '../http/http.module.js';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { SwitchesModule } from '../switches/switches.module.js';
import { HealthMonitor } from './health-monitor.js';
import { HealthReader } from './health-reader.js';
import { VerdictController } from './verdict.controller.js';

/** Decides whether buyers can join, get their order, pay and receive emails, and if not, why. */
@Module({
  imports: [HttpModule, SaleCacheModule, SwitchesModule],
  controllers: [VerdictController],
  providers: [HealthMonitor, HealthReader],
  exports: [HealthMonitor],
})
export class HealthModule {}

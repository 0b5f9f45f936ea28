import { configToken } from '@floodgate/platform';
import { Module } from '@nestjs/common';
import type { Config } from '../config.js';
import { TeamModule } from '../team/team.module.js';
import { AlertDeliveryStore } from './alert-delivery.store.js';
import { AlertIntake } from './alert-intake.js';
import { DeliveryController } from './delivery.controller.js';
import { Runbooks } from './runbooks.js';
import { WatchdogJob } from './watchdog.job.js';

/** Takes Alertmanager's alerts for the team, and watches that they keep arriving. */
@Module({
  imports: [TeamModule],
  controllers: [DeliveryController],
  providers: [
    AlertDeliveryStore,
    AlertIntake,
    WatchdogJob,
    {
      provide: Runbooks,
      useFactory: (config: Partial<Config>) => new Runbooks(config.RUNBOOK_LINK ?? null),
      inject: [configToken],
    },
  ],
  exports: [AlertDeliveryStore],
})
export class AlertsModule {}

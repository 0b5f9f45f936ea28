import { DatabaseHealth, InstanceHealth } from '@floodgate/platform';
import { Module } from '@nestjs/common';
import { DoctorController } from './doctor.controller.js';
import { DoctorStore } from './doctor.store.js';
import { HealthController } from './health.controller.js';

/** The check of this service for `floodgate doctor`. */
@Module({
  controllers: [DoctorController, HealthController],
  providers: [DatabaseHealth, DoctorStore, InstanceHealth],
})
export class DoctorModule {}

import { Module } from '@nestjs/common';
import { DoctorController } from './doctor.controller.js';
import { DoctorStore } from './doctor.store.js';

/** The check of this service for `floodgate doctor`. */
@Module({
  controllers: [DoctorController],
  providers: [DoctorStore],
})
export class DoctorModule {}

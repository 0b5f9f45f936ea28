import { Module } from '@nestjs/common';
import { Services } from './services.js';

/** The client of the other services. */
@Module({
  providers: [Services],
  exports: [Services],
})
export class ServicesModule {}

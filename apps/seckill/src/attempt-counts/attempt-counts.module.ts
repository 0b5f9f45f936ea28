import { Module } from '@nestjs/common';
import { FenceModule } from '../fence/fence.module.js';
import { RedisModule } from '../redis/redis.module.js';
import { AttemptCountsController } from './attempt-counts.controller.js';
import { AttemptCountsStore } from './attempt-counts.store.js';

/** Adds up each sale's attempts and refusals over all gateways, for the live view. */
@Module({
  imports: [FenceModule, RedisModule],
  controllers: [AttemptCountsController],
  providers: [AttemptCountsStore],
})
export class AttemptCountsModule {}

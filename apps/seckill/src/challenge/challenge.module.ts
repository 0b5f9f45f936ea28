import { Module } from '@nestjs/common';
import { RedisModule } from '../redis/redis.module.js';
import { ChallengeController } from './challenge.controller.js';
import { UsedChallengeStore } from './used-challenge.store.js';

/** Remembers solved challenges, so that each is used once. */
@Module({
  imports: [RedisModule],
  controllers: [ChallengeController],
  providers: [UsedChallengeStore],
})
export class ChallengeModule {}

import { Module } from '@nestjs/common';
import { RedisModule } from '../redis/redis.module.js';
import { CodePoolStore } from './code-pool.store.js';
import { CodeController } from './code.controller.js';

/** The pools of voucher codes in Redis. */
@Module({
  imports: [RedisModule],
  controllers: [CodeController],
  providers: [CodePoolStore],
  exports: [CodePoolStore],
})
export class CodesModule {}

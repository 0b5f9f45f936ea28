import { DeadLetterReplayer } from '@floodgate/platform';
import { Module, type DynamicModule } from '@nestjs/common';
import { AdminActs } from '../common/admin-acts.js';
import { DeadLetterConsumer } from './dead-letter/dead-letter.consumer.js';
import { DeadLetterController } from './dead-letter/dead-letter.controller.js';
import { DeadLetterService } from './dead-letter/dead-letter.service.js';
import { DeadLetterStore } from './dead-letter/dead-letter.store.js';
import { DeadLetterTimer } from './dead-letter/dead-letter-timer.js';
import { ParkedOrders } from './dead-letter/parked-orders.js';
import { ReplayRehearsal } from './dead-letter/replay-rehearsal.js';
import { RetryService } from './dead-letter/retry.service.js';
import { DeadLetterGroupController } from './dead-letter-group/dead-letter-group.controller.js';
import { DeadLetterGroupStore } from './dead-letter-group/dead-letter-group.store.js';
import { DeadLetterRunStore } from './dead-letter-group/dead-letter-run.store.js';
import { DeadLetterRunsJob } from './dead-letter-group/dead-letter-runs.job.js';
import { QueuesController } from './queues/queues.controller.js';
import { StuckSagaController } from './stuck-saga/stuck-saga.controller.js';
import { StuckSagaGauge } from './stuck-saga/stuck-saga-gauge.js';
import { StuckSagaStore } from './stuck-saga/stuck-saga.store.js';

/** What waits for an operator: messages of any service that could not be processed, and orders that cannot proceed. */
@Module({
  controllers: [
    DeadLetterConsumer,
    DeadLetterController,
    DeadLetterGroupController,
    QueuesController,
    StuckSagaController,
  ],
  providers: [
    DeadLetterService,
    DeadLetterStore,
    DeadLetterTimer,
    ParkedOrders,
    ReplayRehearsal,
    RetryService,
    DeadLetterGroupStore,
    DeadLetterRunStore,
    DeadLetterRunsJob,
    StuckSagaGauge,
    StuckSagaStore,
    AdminActs,
    DeadLetterReplayer,
  ],
  exports: [DeadLetterTimer],
})
export class ParkedModule {
  static with(imports: DynamicModule[]): DynamicModule {
    return { module: ParkedModule, imports };
  }
}

import { Global, Module } from '@nestjs/common';
import { JobsModule } from '../jobs/jobs.module.js';
import { RetentionJob } from '../retention/retention.job.js';
import { OutboxRelay } from './outbox-relay.js';
import { Outbox } from './outbox.js';

/**
 * Global. The outbox with its relay, and the job that deletes old rows. Needs PostgresModule, PlatformMessagingModule,
 * and the outbox's table in the schema.
 */
@Global()
@Module({
  imports: [JobsModule],
  providers: [Outbox, OutboxRelay, RetentionJob],
  exports: [Outbox, OutboxRelay],
})
export class OutboxModule {}

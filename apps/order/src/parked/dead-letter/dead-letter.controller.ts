import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { DeadLetterService } from './dead-letter.service.js';
import { RetryService } from './retry.service.js';

/** Requests of the gateway for operators; the gateway has checked their role. */
@Controller()
export class DeadLetterController {
  constructor(
    private readonly service: DeadLetterService,
    private readonly retries: RetryService,
  ) {}

  @Answers('listDeadLetters')
  list({ query }: RequestOf<'listDeadLetters'>): Promise<ResponseOf<'listDeadLetters'>> {
    const { limit, cursor = null, state = null, queue = null, error = null } = query;
    return state === 'retrying' ? this.retries.list(limit) : this.service.list(limit, cursor, { state, queue, error });
  }

  @Answers('getDeadLetter')
  get({ path: { id } }: RequestOf<'getDeadLetter'>): Promise<ResponseOf<'getDeadLetter'>> {
    return this.retries.owns(id) ? this.retries.get(id) : this.service.get(id);
  }

  @Answers('replayDeadLetter')
  replay({
    actor,
    path: { id },
    query: { dryRun },
  }: RequestOf<'replayDeadLetter'>): Promise<ResponseOf<'replayDeadLetter'>> {
    const service = this.retries.owns(id) ? this.retries : this.service;
    return dryRun ? service.rehearse(id) : service.replay(id, actor.accountId);
  }

  @Answers('discardDeadLetter')
  discard({
    actor,
    path: { id },
    body: { reason },
  }: RequestOf<'discardDeadLetter'>): Promise<ResponseOf<'discardDeadLetter'>> {
    return this.service.discard(id, actor.accountId, reason);
  }
}

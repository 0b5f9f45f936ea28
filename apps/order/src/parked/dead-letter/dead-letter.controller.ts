import type { Answer, Ask } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { DeadLetterDesk } from './dead-letter.desk.js';
import { RetryDesk } from './retry.desk.js';

/** Requests of the gateway for operators; the gateway has checked their role. */
@Controller()
export class DeadLetterController {
  constructor(
    private readonly desk: DeadLetterDesk,
    private readonly retries: RetryDesk,
  ) {}

  @Answers('listDeadLetters')
  list({ query }: Ask<'listDeadLetters'>): Promise<Answer<'listDeadLetters'>> {
    const { limit, cursor = null, state = null, queue = null, error = null } = query;
    return state === 'retrying' ? this.retries.list(limit) : this.desk.list(limit, cursor, { state, queue, error });
  }

  @Answers('getDeadLetter')
  get({ path: { id } }: Ask<'getDeadLetter'>): Promise<Answer<'getDeadLetter'>> {
    return this.retries.owns(id) ? this.retries.get(id) : this.desk.get(id);
  }

  @Answers('replayDeadLetter')
  replay({ actor, path: { id }, query: { dryRun } }: Ask<'replayDeadLetter'>): Promise<Answer<'replayDeadLetter'>> {
    const desk = this.retries.owns(id) ? this.retries : this.desk;
    return dryRun ? desk.rehearse(id) : desk.replay(id, actor.accountId);
  }

  @Answers('discardDeadLetter')
  discard({ actor, path: { id }, body: { reason } }: Ask<'discardDeadLetter'>): Promise<Answer<'discardDeadLetter'>> {
    return this.desk.discard(id, actor.accountId, reason);
  }
}

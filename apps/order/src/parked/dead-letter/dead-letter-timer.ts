import { classifyFailure, createLogger, Database, Job, metrics } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Gauge } from '@prometheus-io/client';
import { DeadLetterService } from './dead-letter.service.js';
import { DeadLetterStore, type WaitingLetters } from './dead-letter.store.js';
import { ParkedOrders } from './parked-orders.js';

/** Time for an operator's decision. After it, parked orders are closed: their buyers and units must not wait for ever. */
export const parkedMaxMinutes = 30;
const batchMax = 100;

const waitingGauge = new Gauge({
  name: 'floodgate_dead_letters_waiting',
  help: 'Dead letters that wait for a decision.',
  registers: [metrics],
});

/** Closes parked orders whose time for a decision is over. */
@Injectable()
export class DeadLetterTimer {
  /** As of the last complete run. Null before the first. */
  waiting: WaitingLetters[] | null = null;
  private readonly log = createLogger('dead-letter-timer');

  constructor(
    private readonly database: Database,
    private readonly letters: DeadLetterStore,
    private readonly service: DeadLetterService,
    private readonly parked: ParkedOrders,
  ) {}

  @Job({ name: 'dead-letter-timer', everyMs: 5_000 })
  async run(stopping: AbortSignal): Promise<void> {
    for (const id of await this.letters.overdue(batchMax)) {
      if (stopping.aborted) return;
      await this.alone({ id }, () => this.service.discard(id, 'system', 'no operator decided in time'));
    }
    for (const rid of await this.letters.withoutLetter(parkedMaxMinutes, batchMax)) {
      if (stopping.aborted) return;
      this.log.error({ rid }, 'an order is parked without a dead letter; it is closed');
      await this.alone({ rid }, () => this.database.transaction((tx) => this.parked.close(tx, [rid])));
    }
    this.waiting = await this.letters.waitingByQueue();
    waitingGauge.set(this.waiting.reduce((sum, { count }) => sum + count, 0));
  }

  /** Runs one decision. If it fails, the others still run, and the next tick tries it again. */
  private async alone(which: { id: string } | { rid: string }, work: () => Promise<unknown>): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (classifyFailure(error) === 'infrastructure') throw error;
      this.log.error({ ...which, err: error }, 'a parked order could not be closed');
    }
  }
}

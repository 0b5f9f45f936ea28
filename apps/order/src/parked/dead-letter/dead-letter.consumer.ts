import { ConsumeDeadLetters, createLogger, type DeadLetter } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { affectedOrders } from './affected-orders.js';
import { DeadLetterStore } from './dead-letter.store.js';
import { parkedMaxMinutes } from './dead-letter-timer.js';
import { ParkedOrders } from './parked-orders.js';

/** Stores the dead letters of every queue in the table. */
@Controller()
export class DeadLetterConsumer {
  private readonly log = createLogger('dead-letter');

  constructor(
    private readonly letters: DeadLetterStore,
    private readonly parked: ParkedOrders,
  ) {}

  /** Both steps are idempotent: after a crash between them, or before the acknowledgement, they are repeated. */
  @ConsumeDeadLetters()
  async keep(letters: DeadLetter[]): Promise<void> {
    for (const letter of letters) {
      const { placing, ...affected } = affectedOrders(letter.name, letter.body);
      // Park the orders first: the letter's deadline depends on whether orders are parked for it.
      if (placing) await this.parked.park(placing);
      await this.letters.keep(letter, affected, parkedMaxMinutes);
      const { queue, name, messageId, reason, lastError } = letter;
      this.log.error({ queue, message: name, messageId, reason, lastError }, 'a message became a dead letter');
    }
  }
}

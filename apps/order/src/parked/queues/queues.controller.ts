import { accept, refuse, type ResponseOf } from '@floodgate/contracts';
import { Answers, InfrastructureError, QueueInspector } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { DeadLetterStore } from '../dead-letter/dead-letter.store.js';

/** How long a look at the queues is shown to everybody who asks. It delivers a message of each queue in which some wait. */
const keptMs = 2_000;

/** Shows operators what waits in the queues of all services. */
@Controller()
export class QueuesController {
  private look: { atMs: number; answer: Promise<ResponseOf<'listQueues'>> } | undefined;

  constructor(
    private readonly inspector: QueueInspector,
    private readonly letters: DeadLetterStore,
  ) {}

  @Answers('listQueues')
  list(): Promise<ResponseOf<'listQueues'>> {
    const now = performance.now();
    if (!this.look || now - this.look.atMs > keptMs) this.look = { atMs: now, answer: this.read() };
    return this.look.answer;
  }

  private async read(): Promise<ResponseOf<'listQueues'>> {
    const waitingLetters = await this.letters.waitingByQueue();
    try {
      const looks = await this.inspector.lookAtAll();
      return accept({
        items: looks.map(({ queue, oldestAtMs, ...look }) => ({
          name: queue,
          ...look,
          oldestSeconds: oldestAtMs === null ? null : Math.max(0, Math.round((Date.now() - oldestAtMs) / 1_000)),
          deadLetters: waitingLetters.find((letters) => letters.queue === queue)?.count ?? 0,
        })),
      });
    } catch (error) {
      if (!(error instanceof InfrastructureError)) throw error;
      return refuse('UNAVAILABLE', 'broker-unavailable');
    }
  }
}

import type { RequestOf, ResponseOf } from '@floodgate/contracts';
import { Answers, Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { Dispatcher } from '../dispatch/dispatcher.js';
import { QueueSettings } from '../state/queue-settings.js';
import { QueueJob } from '../queue.job.js';

/** What the other services ask and tell the dispatcher. */
@Controller()
export class QueueController {
  constructor(
    private readonly dispatcher: Dispatcher,
    private readonly settings: QueueSettings,
    private readonly job: QueueJob,
  ) {}

  @Answers('reserve-in-queue')
  async reserve({ saleId, attempts }: RequestOf<'reserve-in-queue'>): Promise<ResponseOf<'reserve-in-queue'>> {
    return { results: await Promise.all(attempts.map((attempt) => this.dispatcher.decide(saleId, attempt))) };
  }

  @Answers('list-sale-queues')
  list(): ResponseOf<'list-sale-queues'> {
    return { lines: this.job.lines };
  }

  /** Each round asks promotion for new blocks. This message also reaches a round that is waiting for its locks. */
  @Consume('order.forget-wishes')
  async noteBlocks([message]: DeliveryOf<'order.forget-wishes'>[]): Promise<void> {
    this.settings.blockList.apply(message!.body.entries);
  }
}

import type { RequestOf, ResponseOf } from '@floodgate/contracts';
import { Answers, Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { Dispatcher } from '../dispatch/dispatcher.js';
import { QueueSales } from '../state/queue-sales.js';
import { QueueStore } from '../state/queue.store.js';
import { unlessDown } from '../../common/unless-down.js';
import { QueueSettings } from '../state/queue-settings.js';
import { QueueJob } from '../queue.job.js';

/** What the other services ask and tell the dispatcher. */
@Controller()
export class QueueController {
  constructor(
    private readonly dispatcher: Dispatcher,
    private readonly settings: QueueSettings,
    private readonly sales: QueueSales,
    private readonly queues: QueueStore,
    private readonly job: QueueJob,
  ) {}

  @Answers('reserve-in-queue')
  async reserve({ saleId, attempts }: RequestOf<'reserve-in-queue'>): Promise<ResponseOf<'reserve-in-queue'>> {
    const results = await Promise.all(attempts.map((attempt) => this.dispatcher.decide(saleId, attempt)));
    // After Postgres is restored from a backup, Redis can enforce a queue that no longer exists, and everyone would wait for ever.
    const sale = results.every(({ word }) => word === 'waits') ? await this.sales.find(saleId) : null;
    if (sale) await unlessDown(this.queues.open(sale));
    return { results };
  }

  @Answers('list-sale-queues')
  list(): ResponseOf<'list-sale-queues'> {
    return { lines: this.job.snapshots };
  }

  /** Each round asks promotion for new blocks. This message also reaches a round that is waiting for its locks. */
  @Consume('order.forget-wishes')
  async noteBlocks([message]: DeliveryOf<'order.forget-wishes'>[]): Promise<void> {
    this.settings.blockList.apply(message!.body.entries);
  }
}

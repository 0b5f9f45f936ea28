import type { OrderReading, RequestOf } from '@floodgate/contracts';
import { Answers, Database, DatabaseHealth, measured, Rate, SharedReading } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { DeadLetterTimer } from '../parked/dead-letter/dead-letter-timer.js';
import { ProviderHealth } from '../payment/start/provider-health.js';
import { ordersCounter } from '../purchase/order/order-metrics.js';
import { QueueJob } from '../queue/queue.job.js';
import { countGrants } from '../queue/state/grant-sql.js';

const written = {
  join: ['queue', 'queue_demand', 'queue_entry', 'queue_place'],
  order: ['queue', 'queue_entry', 'queue_grant', 'lane', 'lane_item', 'ledger_batch', 'orders', 'outbox'],
  pay: ['payment', 'payment_event', 'lane', 'orders', 'outbox'],
  email: ['outbox'],
};

/** Reports this instance's measurements for the gateway's health verdict. */
@Controller()
export class HealthController {
  private readonly reading = new SharedReading<OrderReading>();
  private readonly orders = new Rate();

  constructor(
    private readonly health: DatabaseHealth,
    private readonly database: Database,
    private readonly queues: QueueJob,
    private readonly letters: DeadLetterTimer,
    private readonly providers: ProviderHealth,
  ) {}

  @Answers('read-order-health')
  read({ isSelling }: RequestOf<'read-order-health'>): Promise<OrderReading> {
    return this.reading.get(async () => {
      const [common, winners, providers, ordersPerSecond, checkoutsPerSecond] = await Promise.all([
        this.health.read(written),
        measured(countGrants(this.database)),
        this.providers.read(isSelling),
        this.orders.ofCounter(ordersCounter, { state: 'PENDING' }),
        this.providers.checkoutsPerSecond(),
      ]);
      const stalledQueues = this.queues.stalled.map(({ saleId, ms }) => ({ saleId, seconds: ms / 1_000 }));
      const deadLetters = this.letters.waiting;
      return { ...common, ordersPerSecond, checkoutsPerSecond, winners, stalledQueues, deadLetters, providers };
    });
  }
}

import { Logger } from '@nestjs/common';
import type { QueueConsumer } from './queue.consumer.js';
import type { QueueInspector } from './queue-inspector.js';

const checkMs = 10_000;
/** If messages wait and none is delivered for this long, the subscription is dead. */
const silentMaxMs = 30_000;
/** Longer than any handler may take: the longest waits up to two minutes for queues to drain. */
const hungMs = 300_000;

/** Finds consumers that no longer get messages. The first remedy is a new channel, the second a restart of the process (liveness). */
export class ConsumerWatchdog {
  private readonly logger = new Logger('ConsumerWatchdog');
  private readonly suspects = new Map<QueueConsumer, { deliveries: number; strikes: number }>();
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly consumers: readonly QueueConsumer[],
    private readonly inspector: QueueInspector,
  ) {}

  start(): void {
    this.timer = setInterval(() => void this.check(), checkMs);
    this.timer.unref();
  }

  stop(): void {
    clearInterval(this.timer);
  }

  /** False if a consumer stayed silent after its channel was replaced, or a handler never returned. */
  alive(): boolean {
    return this.consumers.every(
      (consumer) => (this.suspects.get(consumer)?.strikes ?? 0) < 2 && consumer.silence.oldestRunMs < hungMs,
    );
  }

  /** Checks all consumers once. Tests pass a shorter limit. */
  async check(silentMs: number = silentMaxMs): Promise<void> {
    await Promise.all(this.consumers.map((consumer) => this.checkOne(consumer, silentMs)));
  }

  private async checkOne(consumer: QueueConsumer, silentMs: number): Promise<void> {
    const suspect = this.suspects.get(consumer);
    if (suspect && suspect.deliveries !== consumer.deliveries) this.suspects.delete(consumer);
    const queue = consumer.subscribedQueue;
    // Not subscribed: it is paused, or its channel recovers. Unsettled messages: it is busy, and `hungMs` limits that.
    if (!queue || consumer.unsettled > 0 || consumer.silence.sinceDeliveryMs < silentMs) return;
    const { deliveries } = consumer;
    const ready = await this.inspector.ready(queue).catch(() => 0); // no connection or no queue: the channel recovers by itself
    if (ready === 0 || consumer.deliveries !== deliveries) return;
    const strikes = (this.suspects.get(consumer)?.strikes ?? 0) + 1;
    this.suspects.set(consumer, { deliveries, strikes });
    this.logger.error(`${consumer.spec.name}: ${ready} wait and none was delivered for ${silentMs} ms (${strikes})`);
    if (strikes === 1) consumer.resubscribe();
  }
}

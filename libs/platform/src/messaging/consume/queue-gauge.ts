import { queues, type QueueName } from '@floodgate/contracts';
import { queueMessages } from '../../telemetry/metrics.js';
import type { BrokerNames } from '../connection/topology-declaration.js';
import type { QueueInspector } from './queue-inspector.js';

/** Each queue takes six small requests to the broker. At this pace all queues together need a few requests a second. */
const everyMs = 5_000;

/** Messages by kind. */
type Depth = Record<string, number>;

/**
 * Metrics of queues: everything about those that this process consumes, and the ready messages of all others. So if the
 * only consumer of a queue hangs, the other services still show how the queue grows. A queue that cannot be read has no
 * value, because an old one would be wrong.
 */
export class QueueGauge {
  private readonly depths = new Map<QueueName, Depth>();
  private timer: NodeJS.Timeout | undefined;
  private measuring: Promise<void> | undefined;

  constructor(
    private readonly own: readonly QueueName[],
    private readonly names: BrokerNames,
    private readonly inspector: QueueInspector,
  ) {}

  start(): void {
    this.timer = setInterval(() => void this.measure(), everyMs);
    this.timer.unref();
    queueMessages.read = () => this.read();
  }

  stop(): void {
    clearInterval(this.timer);
    this.depths.clear();
  }

  /** Measures all queues once. If a measurement is under way, waits for its end instead. */
  measure(): Promise<void> {
    this.measuring ??= this.measureAll().finally(() => {
      this.measuring = undefined;
    });
    return this.measuring;
  }

  private async measureAll(): Promise<void> {
    for (const queue of this.own.length > 0 ? (Object.keys(queues) as QueueName[]) : []) {
      const depth = await this.depthOf(queue).catch(() => null); // no connection: the metric of the publisher's state shows that
      if (depth) {
        this.depths.set(queue, depth);
        this.inspector.note(queue, depth['ready']!);
      } else this.depths.delete(queue);
    }
  }

  private async depthOf(queue: QueueName): Promise<Depth> {
    const { names, inspector } = this;
    if (!this.own.includes(queue)) return { ready: await inspector.ready(names.queue(queue)) };
    const [ready, dead, ...waiting] = await Promise.all(
      [names.queue(queue), names.dead(queue), ...names.tiers(queue)].map((name) => inspector.ready(name)),
    );
    return { ready: ready ?? 0, dead: dead ?? 0, retrying: waiting.reduce((sum, count) => sum + count, 0) };
  }

  private *read(): Generator<[{ queue: string; kind: string }, number]> {
    for (const [queue, depth] of this.depths) {
      const unsettled = this.own.includes(queue) ? { unsettled: this.inspector.unsettled(queue) } : {};
      for (const [kind, count] of Object.entries({ ...depth, ...unsettled })) yield [{ queue, kind }, count];
    }
  }
}

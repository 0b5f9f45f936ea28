import { queues, type QueueName } from '@floodgate/contracts';
import { queueMessages } from '../../telemetry/metrics.js';
import type { BrokerNames } from '../connection/topology-declaration.js';
import type { QueueInspector } from './queue-inspector.js';
import type { QueueConsumer } from './queue.consumer.js';

const everyMs = 5_000;
/** A queue takes up to six requests to the broker, and most queues are empty for days. These are read only in every sixth round. */
const quietRounds = 6;
/** These are read in every round, because they can grow by thousands within seconds. */
const ofTheRush: readonly QueueName[] = ['order.place-order', 'seckill.sync-stock'];

/** Messages by kind. */
type Depth = Record<string, number>;

/**
 * Metrics of queues: everything about those that this process consumes, and the ready messages of all others. So if the
 * only consumer of a queue hangs, the other services still show how the queue grows. A queue that cannot be read has no
 * value, because an old one would be wrong.
 */
export class QueueGauge {
  private readonly depths = new Map<QueueName, Depth>();
  /** The result of `settledIn` at each queue's last measurement. */
  private readonly settled = new Map<QueueName, number>();
  /** Since when each queue has had ready messages at every measurement. */
  private readonly readySinceMs = new Map<QueueName, number>();
  private round = 0;
  private timer: NodeJS.Timeout | undefined;
  private measuring: Promise<void> | undefined;

  constructor(
    private readonly own: ReadonlyMap<QueueName, Pick<QueueConsumer, 'deliveries' | 'unsettled'>>,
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

  /** Makes one round. If a measurement is under way, waits for its end instead. */
  measure(): Promise<void> {
    this.measuring ??= this.measureAll().finally(() => {
      this.measuring = undefined;
    });
    return this.measuring;
  }

  /** A queue's ready messages at its last measurement, and for how long it has had some. */
  readyIn(queue: QueueName): { ready: number; readyMs: number } {
    const nowMs = performance.now();
    return { ready: this.depths.get(queue)?.['ready'] ?? 0, readyMs: nowMs - (this.readySinceMs.get(queue) ?? nowMs) };
  }

  private async measureAll(): Promise<void> {
    const isWhole = this.round++ % quietRounds === 0;
    for (const queue of this.own.size > 0 ? (Object.keys(queues) as QueueName[]) : []) {
      if (!isWhole && this.isQuiet(queue)) continue;
      this.settled.set(queue, this.settledIn(queue));
      const depth = await this.depthOf(queue).catch(() => null); // no connection: the metric of the publisher's state shows that
      if (depth) {
        this.depths.set(queue, depth);
        this.inspector.note(queue, depth['ready']!);
      } else this.depths.delete(queue);
      if (!depth?.['ready']) this.readySinceMs.delete(queue);
      else if (!this.readySinceMs.has(queue)) this.readySinceMs.set(queue, performance.now());
    }
  }

  private isQuiet(queue: QueueName): boolean {
    const depth = this.depths.get(queue);
    if (!depth || ofTheRush.includes(queue) || this.settledIn(queue) !== this.settled.get(queue)) return false;
    return Object.values(depth).every((count) => count === 0);
  }

  /** How many messages this process has settled. Each may have gone to a retry queue. */
  private settledIn(queue: QueueName): number {
    const consumer = this.own.get(queue);
    return consumer ? consumer.deliveries - consumer.unsettled : 0;
  }

  private async depthOf(queue: QueueName): Promise<Depth> {
    const { names, inspector } = this;
    if (!this.own.has(queue)) return { ready: await inspector.ready(names.queue(queue)) };
    const [ready, dead, ...waiting] = await Promise.all(
      [names.queue(queue), names.dead(queue), ...names.tiers(queue)].map((name) => inspector.ready(name)),
    );
    return { ready: ready ?? 0, dead: dead ?? 0, retrying: waiting.reduce((sum, count) => sum + count, 0) };
  }

  private *read(): Generator<[{ queue: string; kind: string }, number]> {
    for (const [queue, depth] of this.depths) {
      const unsettled = this.own.has(queue) ? { unsettled: this.inspector.unsettled(queue) } : {};
      for (const [kind, count] of Object.entries({ ...depth, ...unsettled })) yield [{ queue, kind }, count];
    }
  }
}

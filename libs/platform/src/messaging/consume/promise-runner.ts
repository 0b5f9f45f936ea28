import { queues, type BrokerQueue, type QueueName } from '@floodgate/contracts';
import { Logger } from '@nestjs/common';
import type { ConsumeMessage } from 'amqplib';
import { isolateFailures } from '../../batching/isolate-failures.js';
import { crashPoint } from '../../crash-points.js';
import { BusyError, PermanentError, SplitError, classifyFailure, errorText } from '../../errors.js';
import { handled, handlerSeconds, messageAgeSeconds } from '../../telemetry/metrics.js';
import { together } from '../../telemetry/trace.js';
import { partOf, workFor } from '../../telemetry/work.js';
import type { ConfirmedPublisher } from '../publish/confirmed-publisher.js';
import type { ReplyBody } from '../request/reply.js';
import { deadLetterProperties, retryProperties, type DeadReason } from '../failed/dead-letters.js';
import { postponed } from '../failed/postponed-messages.js';
import type { LaneOptions, OfLane, Verdict } from './handler-decorators.js';
import { LaneScheduler } from './lane-scheduler.js';
import { decodeMessage, encodeBody, envelopeOf, type Delivery } from '../message-codec.js';
import type { BatchRunner, Received } from './queue.consumer.js';
import { RepeatedFailures } from '../failed/repeated-failures.js';
import type { BrokerNames } from '../connection/topology-declaration.js';

interface Item {
  received: Received;
  delivery: Delivery;
  ack: () => void;
}

const laneIsSlow = new BusyError('earlier messages of its lane take long');
/** A locked lane postpones messages many times a second. */
const warnEveryMs = 10_000;

/**
 * Settles the messages of a queue whose messages must not be lost. A message is acknowledged only when its effect, its retry or its dead
 * letter is safe. So each of these may happen twice.
 */
export class PromiseRunner {
  readonly failures = new RepeatedFailures();
  /** The age of the last batch's oldest message when it was taken up. */
  lagMs = 0;
  private readonly logger: Logger;
  private readonly row: BrokerQueue;
  private lanes: { scheduler: LaneScheduler<Item>; options: LaneOptions } | undefined;
  private warnedAtMs = -Infinity;

  constructor(
    readonly queue: QueueName,
    private readonly names: BrokerNames,
    private readonly publisher: ConfirmedPublisher,
    private readonly handler: (deliveries: Delivery[]) => Promise<unknown>,
    /** Tells the sender of a replayed dead letter what became of it. Other messages have no address for a response. */
    private readonly reply: (to: ConsumeMessage['properties'], body: ReplyBody) => void = () => undefined,
  ) {
    this.logger = new Logger(`consumer ${queue}`);
    this.row = queues[queue];
    // Start at 0: rate() misses a first sample of 1.
    for (const outcome of ['done', 'retried', 'dead', 'split', 'postponed']) handled.inc({ queue, outcome }, 0);
  }

  /** From now on the handler gets the messages of one lane in each call. */
  divideByLane(options: LaneOptions): void {
    const scheduler = new LaneScheduler<Item>({
      laneOf: ({ delivery }) => delivery.body as OfLane,
      sizeOf: ({ delivery }) => options.sizeOf(delivery.body as OfLane),
      sizeMax: options.sizeMax,
      handle: (items) => this.handle(items),
      postpone: (items) => this.postpone(items, laneIsSlow),
    });
    this.lanes = { scheduler, options };
  }

  readonly run: BatchRunner = async (batch, ack, stepAside = () => undefined) => {
    const items: Item[] = [];
    for (const received of batch) {
      const delivery = this.decode(received.message);
      if (delivery instanceof PermanentError) {
        await this.defer(received.message, delivery);
        ack(received);
      } else items.push({ received, delivery, ack: () => ack(received) });
    }
    // Repeated messages are old on purpose, and say nothing about a backlog.
    const fresh = items.filter(({ delivery }) => delivery.attempt === 1);
    const oldestMs = fresh.reduce((oldest, { delivery }) => Math.min(oldest, delivery.occurredAtMs), Infinity);
    this.lagMs = Math.max(0, Date.now() - oldestMs);
    if (fresh.length > 0) messageAgeSeconds.observe({ queue: this.queue }, this.lagMs / 1_000);
    await (this.lanes ? this.lanes.scheduler.run(items, stepAside) : this.handle(items));
  };

  private decode(message: ConsumeMessage): Delivery | PermanentError {
    try {
      return decodeMessage(message, this.row.binds);
    } catch (error) {
      return error instanceof PermanentError ? error : new PermanentError('unreadable', { cause: error });
    }
  }

  /** One bad message does not stop the others of its batch. */
  private async handle(items: readonly Item[]): Promise<void> {
    const failures = new Map<Item, unknown>();
    try {
      await isolateFailures(
        items,
        async (part) => {
          const verdicts = await this.process(part);
          part.forEach((item, index) => {
            const verdict = verdicts[index]!;
            if (verdict === 'done') this.done(item);
            else failures.set(item, verdict.failed);
          });
        },
        (item, error) => failures.set(item, error),
      );
    } finally {
      const busy = [...failures.keys()].filter((item) => classifyFailure(failures.get(item)) === 'busy');
      if (busy.length > 0) await this.postpone(busy, failures.get(busy[0]!));
      // Outages come last: they pause the consumer, and everything not acknowledged goes back to the queue.
      for (const [item, error] of failures) if (!busy.includes(item)) await this.fail(item, error);
    }
  }

  private async process(items: readonly Item[]): Promise<Verdict[]> {
    const deliveries = items.map(({ delivery }) => delivery);
    const stop = handlerSeconds.startTimer({ queue: this.queue });
    try {
      const result = await together(
        deliveries,
        `process ${this.queue}`,
        () => ({
          kind: 'consumer',
          attributes: { 'messaging.system': 'rabbitmq', 'messaging.batch.message_count': deliveries.length },
        }),
        () => this.handler(deliveries),
      );
      const verdicts = Array.isArray(result) ? (result as Verdict[]) : items.map((): Verdict => 'done');
      if (verdicts.length !== items.length) throw new Error(`${verdicts.length} verdicts on ${items.length} messages`);
      return verdicts;
    } catch (error) {
      if (items.length > 1) this.logger.warn(`a batch of ${items.length} messages failed: ${errorText(error)}`);
      throw error;
    } finally {
      stop();
    }
  }

  /** Sends the message, or its failed parts, to be retried. Throws on an outage. */
  private async fail({ received, delivery, ack }: Item, error: unknown): Promise<void> {
    if (classifyFailure(error) === 'infrastructure') throw error;
    const { message } = received;
    if (error instanceof SplitError) {
      await Promise.all(
        [...error.pieces].map(([messageId, { body, error: cause }]) =>
          this.defer(pieceOf(message, messageId, encodeBody(delivery.name, body)), cause),
        ),
      );
      handled.inc({ queue: this.queue, outcome: 'split' });
    } else await this.defer(message, error);
    ack();
  }

  /** Sends messages to a retry queue without counting an attempt. The sender of a replay gets no response, because the outcome is open. */
  private async postpone(items: readonly Item[], why: unknown): Promise<void> {
    const messages = items.map(({ received, delivery }) => ({ message: received.message, delivery }));
    const { lanes } = this;
    const join =
      lanes && ((one: Body, other: Body) => lanes.options.join(one as OfLane, other as OfLane) as Body | null);
    await Promise.all(
      postponed(messages, why, this.names, join).map(({ delayMs, content, properties }) => {
        const queue = this.names.retry(this.queue, delayMs);
        return this.publisher.send({ exchange: '', routingKey: queue }, content, properties, { what: queue });
      }),
    );
    for (const { ack } of items) ack();
    handled.inc({ queue: this.queue, outcome: 'postponed' }, items.length);
    if (performance.now() - this.warnedAtMs < warnEveryMs) return;
    this.warnedAtMs = performance.now();
    const { saleId } = items[0]!.delivery.body as Partial<OfLane>;
    this.logger.warn(`messages${saleId ? ` of sale ${saleId}` : ''} are postponed: ${errorText(why)}`);
  }

  private done(item: Item): void {
    crashPoint('consume.before-ack');
    item.ack();
    this.reply(item.received.message.properties, { value: 'done' });
    handled.inc({ queue: this.queue, outcome: 'done' });
  }

  /** Sends a failed message to its next retry queue or to the dead letters. Resolves when the broker has it. */
  private async defer(message: ConsumeMessage, error: unknown): Promise<void> {
    const envelope = envelopeOf(message);
    const { name, messageId, attempt, requestId } = envelope;
    const reason: DeadReason | null =
      classifyFailure(error) === 'permanent' ? 'permanent' : attempt >= this.row.attempts ? 'attempts-exhausted' : null;
    partOf(workFor(requestId), () => {
      if (reason) this.logger.error(`${name} ${messageId} is a dead letter (${reason}): ${errorText(error)}`);
      else
        this.logger.warn(
          `${name} ${messageId} failed, attempt ${attempt} of ${this.row.attempts}: ${errorText(error)}`,
        );
    });
    const [queue, properties] = reason
      ? [this.names.dead(this.queue), deadLetterProperties(message, this.queue, reason, error)]
      : [this.names.tierOf(this.queue, attempt), retryProperties(message, envelope, error)];
    await this.publisher.send({ exchange: '', routingKey: queue }, message.content, properties, { what: queue });
    this.reply(message.properties, { error: errorText(error) });
    handled.inc({ queue: this.queue, outcome: reason ? 'dead' : 'retried' });
    this.failures.note(attempt, error);
  }
}

const pieceOf = (whole: ConsumeMessage, messageId: string, content: string): ConsumeMessage => ({
  ...whole,
  content: Buffer.from(content),
  properties: { ...whole.properties, messageId },
});

type Body = Delivery['body'];

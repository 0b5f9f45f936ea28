import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { Channel } from 'amqplib';
import { queues, type QueueName } from '@floodgate/contracts';
import { errorText, InfrastructureError } from '../../errors.js';
import { Broker } from '../connection/broker.js';
import { KeptChannel } from '../connection/kept-channel.js';
import type { QueueConsumer } from './queue.consumer.js';
import { declareExchanges, declareQueue } from '../connection/topology-declaration.js';
import { envelopeOf } from '../message-codec.js';
import { drainSeconds, type DepthSample } from './drain-seconds.js';

/** Half a second in all, so that a request still gets its answer in time while another reader holds the messages. */
const returnChecksMax = 25;
const returnCheckEveryMs = 20;

export interface QueueDepth {
  /** Messages in the work queue and its retry queues, without dead letters. */
  ready: number;
  /** Delivered to this process and not settled yet. Other instances are not included. */
  unsettled: number;
}

/** What waits in a queue now. */
export interface QueueLook {
  queue: QueueName;
  /** Messages that no consumer has taken yet. */
  waiting: number;
  /** When the oldest of them was sent. Null: none waits. */
  oldestAtMs: number | null;
  /** In how many seconds none will wait, if they go on becoming fewer. Null: none waits, or they do not become fewer. */
  drainSeconds: number | null;
  /** Messages that have failed and wait for their next attempt. */
  retrying: number;
  /** Processes that consume the queue. */
  consumers: number;
}

/** Reads the depth, the consumers and the declaration of queues. */
@Injectable()
export class QueueInspector {
  private readonly kept: KeptChannel;
  private readonly consumers = new Map<QueueName, QueueConsumer>();
  /** Messages that came by HTTP and are not settled yet. */
  private readonly posted = new Map<QueueName, number>();
  private readonly samples = new Map<QueueName, DepthSample[]>();

  constructor(private readonly broker: Broker) {
    this.kept = new KeptChannel(broker.consume, 'plain', { name: 'inspect' });
  }

  /** AmqpServer calls it for each queue that this process consumes. */
  track(queue: QueueName, consumer: QueueConsumer): void {
    this.consumers.set(queue, consumer);
  }

  /** Delivered to this process and not settled yet. @param saleId leaves out the broker's messages about other sales */
  unsettled(queue: QueueName, saleId?: string): number {
    const consumer = this.consumers.get(queue);
    const delivered = saleId === undefined ? consumer?.unsettled : consumer?.unsettledWith(`"saleId":"${saleId}"`);
    return (delivered ?? 0) + (this.posted.get(queue) ?? 0);
  }

  /** Counts a message that came by HTTP as unsettled during its handling, so that a load of lanes waits for it. */
  async whileUnsettled<T>(queue: QueueName, handling: Promise<T>): Promise<T> {
    this.posted.set(queue, (this.posted.get(queue) ?? 0) + 1);
    try {
      return await handling;
    } finally {
      this.posted.set(queue, this.posted.get(queue)! - 1);
    }
  }

  /** The gauge of this process calls it for each measurement. The last two tell how quickly a queue becomes shorter. */
  note(queue: QueueName, waiting: number): void {
    this.samples.set(queue, [...(this.samples.get(queue) ?? []).slice(-1), { atMs: performance.now(), waiting }]);
  }

  /** What waits in every queue. @throws InfrastructureError if the broker does not answer */
  async lookAtAll(): Promise<QueueLook[]> {
    const { names } = this.broker;
    const looks: QueueLook[] = [];
    for (const queue of Object.keys(queues) as QueueName[]) {
      const all = [names.queue(queue), ...names.tiers(queue)];
      const [work, ...tiers] = await Promise.all(all.map((name) => this.check(name)));
      const { messageCount: waiting, consumerCount: consumers } = work!;
      looks.push({
        queue,
        waiting,
        oldestAtMs: waiting > 0 ? await this.oldestAtMs(names.queue(queue)) : null,
        drainSeconds: drainSeconds(this.samples.get(queue) ?? [], { atMs: performance.now(), waiting }),
        retrying: tiers.reduce((sum, { messageCount }) => sum + messageCount, 0),
        consumers,
      });
    }
    return looks;
  }

  /**
   * @param saleId limits `unsettled` to this sale. `ready` is always that of all sales, because the broker counts only whole queues
   * @throws InfrastructureError if the broker does not answer
   */
  async queueDepths<Q extends QueueName>(queues: readonly Q[], saleId?: string): Promise<Record<Q, QueueDepth>> {
    const { names } = this.broker;
    const entries = await Promise.all(
      queues.map(async (queue) => {
        const tiers = await Promise.all(names.tiers(queue).map((name) => this.ready(name)));
        const waiting =
          (await this.consumers.get(queue)?.waiting().catch(notNow(queue))) ?? (await this.ready(names.queue(queue)));
        return [
          queue,
          { ready: tiers.reduce((sum, count) => sum + count, waiting), unsettled: this.unsettled(queue, saleId) },
        ] as const;
      }),
    );
    return Object.fromEntries(entries) as Record<Q, QueueDepth>;
  }

  /**
   * @param name the broker's name of the queue
   * @throws InfrastructureError if there is no such queue or no connection
   */
  async ready(name: string): Promise<number> {
    return (await this.check(name)).messageCount;
  }

  /**
   * Like {@link ready} for a retry queue, but first waits briefly for messages that a reader has taken. They return some time
   * after the broker has confirmed the close of the reader's channel, and until then the reader counts as a consumer.
   */
  async readyOnceReturned(name: string): Promise<number> {
    for (let checks = 1; ; checks++) {
      const { messageCount, consumerCount } = await this.check(name);
      if (consumerCount === 0 || checks === returnChecksMax) return messageCount;
      await sleep(returnCheckEveryMs);
    }
  }

  /**
   * The number of processes that consume this queue. It is also 0 while the queue has no leader.
   * @throws InfrastructureError as {@link ready}
   */
  async instances(queue: QueueName): Promise<number> {
    return (await this.check(this.broker.names.queue(queue))).consumerCount;
  }

  /** A queue's ready messages and consumers, in one round trip. @throws InfrastructureError as {@link ready} */
  async look(queue: QueueName): Promise<{ ready: number; consumers: number }> {
    const { messageCount, consumerCount } = await this.check(this.broker.names.queue(queue));
    return { ready: messageCount, consumers: consumerCount };
  }

  /** The version that the broker named when this process connected. Null without a connection. */
  get brokerVersion(): string | null {
    return this.broker.consume.model?.connection.serverProperties.version ?? null;
  }

  /** Whether this process consumes the queue. */
  consumes(queue: QueueName): boolean {
    return this.consumers.get(queue)?.subscribedQueue !== undefined;
  }

  /**
   * Takes the first message and gives it back at once, to the same place. The broker counts this as a delivery, so call it every few
   * seconds at most.
   */
  private async oldestAtMs(name: string): Promise<number | null> {
    const { channel } = this.kept;
    const message = await channel?.get(name).catch(notNow(name));
    if (!channel || !message) return null;
    channel.nack(message, false, true);
    return envelopeOf(message as never).occurredAtMs;
  }

  private async check(name: string): Promise<{ messageCount: number; consumerCount: number }> {
    const channel = this.kept.channel;
    if (!channel) throw new InfrastructureError('no link to the broker');
    return await channel.checkQueue(name).catch(notNow(name));
  }

  /**
   * Declares every queue of the table again: the broker refuses if one exists with another type or other arguments. Broker policies are
   * not checked, but they cannot override declared arguments.
   * @returns the refusals, as text
   * @throws InfrastructureError if there is no connection
   */
  async topologyErrors(): Promise<string[]> {
    const errors: string[] = [];
    const declare = async (what: (channel: Channel) => Promise<void>): Promise<void> => {
      const model = this.broker.consume.model;
      if (!model) throw new InfrastructureError('no link to the broker');
      // A refusal closes the channel, so each declaration has its own.
      const channel = await model.createChannel();
      channel.on('error', () => undefined); // the failed declaration has the reason
      try {
        await what(channel);
        await channel.close();
      } catch (error) {
        errors.push(errorText(error));
      }
    };
    await declare((channel) => declareExchanges(channel, this.broker.names));
    // Together, because hundreds of round trips in a row take a busy broker longer than the caller waits.
    const names = Object.keys(queues) as QueueName[];
    await Promise.all(names.map((name) => declare((channel) => declareQueue(channel, this.broker.names, name))));
    return errors.toSorted();
  }

  async close(): Promise<void> {
    await this.kept.close();
  }
}

const notNow =
  (name: string) =>
  (error: unknown): never => {
    throw new InfrastructureError(`${name} cannot be inspected`, { cause: error });
  };

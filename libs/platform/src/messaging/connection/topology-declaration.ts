import { randomUUID } from 'node:crypto';
import {
  deadLetterQueue,
  exchanges,
  queues,
  retryDelaysMs,
  retryQueue,
  type InstanceQueueName,
  type BrokerQueue,
  type QueueName,
  type RequestQueueName,
} from '@floodgate/contracts';
import type { Channel } from 'amqplib';

/**
 * The broker's own delivery limit must never apply: it counts crashes and lost connections, affects whole prefetch
 * windows, and its default differs between versions (none in 3.10, 20 since 4.0). So it is set out of reach; a message
 * that reached it would become a dead letter.
 */
const deliveryLimit = 100_000;

/**
 * If a quorum queue is declared within some 50 ms of its deletion, its consumers can be broken: the broker counts them and sends them
 * messages that never arrive (seen on 3.10). So a queue that is missing is declared only after this time.
 */
export const queueRestMs = 500;

/** The broker's names: the namespace, a dot, and the name in the table. */
export class BrokerNames {
  constructor(
    readonly namespace: string,
    readonly retryDelays: readonly number[] = retryDelaysMs,
  ) {}

  exchange(name: keyof typeof exchanges): string {
    return `${this.namespace}.${exchanges[name]}`;
  }

  queue(name: QueueName): string {
    return `${this.namespace}.${name}`;
  }

  retry(name: QueueName, delayMs: number): string {
    return `${this.namespace}.${retryQueue(name, delayMs)}`;
  }

  /** All retry queues of a queue. */
  tiers(name: QueueName): string[] {
    return this.retryDelays.map((delayMs) => this.retry(name, delayMs));
  }

  dead(name: QueueName): string {
    return `${this.namespace}.${deadLetterQueue(name)}`;
  }

  /** A new name each time, because the queue of a broken connection may still exist for a moment. */
  instance(name: InstanceQueueName | RequestQueueName | 'board'): string {
    return `${this.namespace}.${name}.${randomUUID()}`;
  }

  /** The retry queue of a message after its given attempt has failed. */
  tierOf(name: QueueName, attempt: number): string {
    return this.retry(name, this.retryDelayMs(attempt));
  }

  retryDelayMs(attempt: number): number {
    const delay = this.retryDelays[Math.min(attempt, this.retryDelays.length) - 1];
    if (delay === undefined) throw new Error('there are no retry tiers');
    return delay;
  }
}

/**
 * Declares the exchanges, and every queue of the table with its retry queues and dead-letter queue. Idempotent. Every
 * service does it on each connect, so services can start in any order, and a deleted queue is created again.
 *
 * `messages` has no alternate exchange on purpose. With one, a message without a bound queue counts as routed, `mandatory` returns
 * nothing, and a reservation would be acknowledged without ever becoming an order (seen on 3.10). Without it the publisher gets
 * UNROUTABLE, keeps the message, and declares everything again.
 */
export async function declareTopology(channel: Channel, names: BrokerNames): Promise<void> {
  await declareExchanges(channel, names);
  for (const name of Object.keys(queues) as QueueName[]) await declareQueue(channel, names, name);
}

export async function declareExchanges(channel: Channel, names: BrokerNames): Promise<void> {
  await channel.assertExchange(names.exchange('messages'), 'topic', { durable: true });
  await channel.assertExchange(names.exchange('board'), 'fanout', { durable: true });
  await channel.assertExchange(names.exchange('answerers'), 'direct', { durable: true });
}

/**
 * Declares one row of the table: the dead-letter queue, the work queue with its bindings, and one retry queue per delay that leads back to
 * the work queue. Each delay needs its own queue, because a broker expires messages only at the head of a queue.
 */
export async function declareQueue(channel: Channel, names: BrokerNames, name: QueueName): Promise<void> {
  const row: BrokerQueue = queues[name];
  await channel.assertQueue(names.dead(name), { durable: true, arguments: { 'x-queue-type': 'quorum', ...endless } });
  await channel.assertQueue(names.queue(name), {
    durable: true,
    arguments: { 'x-queue-type': 'quorum', ...endless, ...deadLetteringTo(names.dead(name)) },
  });
  for (const message of row.binds) await channel.bindQueue(names.queue(name), names.exchange('messages'), message);
  for (const delayMs of names.retryDelays) {
    await channel.assertQueue(names.retry(name, delayMs), {
      durable: true,
      arguments: { 'x-queue-type': 'quorum', 'x-message-ttl': delayMs, ...deadLetteringTo(names.queue(name)) },
    });
  }
}

const endless = { 'x-delivery-limit': deliveryLimit };

/**
 * Sends dead-lettered messages to `queue`, through the default exchange. The strategy `at-least-once` keeps a message here until that queue
 * has confirmed it, and needs `reject-publish`.
 */
const deadLetteringTo = (queue: string) => ({
  'x-dead-letter-exchange': '',
  'x-dead-letter-routing-key': queue,
  'x-dead-letter-strategy': 'at-least-once',
  'x-overflow': 'reject-publish',
});

/**
 * The queue for requests to this instance. It is exclusive, so it is on the broker node of this connection. A queue
 * shared by all instances would be lost to all of them while its node is down (docs/adr/0013). It is deleted with its
 * consumer, so callers of a stopped instance fail at once.
 */
export async function declareRequestQueue(
  channel: Channel,
  names: BrokerNames,
  name: RequestQueueName,
): Promise<string> {
  await declareExchanges(channel, names);
  const queue = names.instance(name);
  await declareOwnQueue(channel, queue, 10_000);
  await channel.bindQueue(queue, names.exchange('answerers'), name);
  return queue;
}

/** A queue that is deleted with this connection. If its consumer is too slow, the oldest messages are dropped. */
export async function declareOwnQueue(channel: Channel, queue: string, lengthMax: number): Promise<void> {
  await channel.assertQueue(queue, {
    exclusive: true,
    autoDelete: true,
    durable: false,
    // RabbitMQ's default, but a policy could replace it: that of Amazon MQ refuses the newest messages instead.
    arguments: { 'x-max-length': lengthMax, 'x-overflow': 'drop-head' },
  });
}

import { randomUUID } from 'node:crypto';
import {
  stockUpdateSchema,
  messages,
  type StockUpdate,
  type MessageBody,
  type MessageName,
} from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { PublishError } from '../../errors.js';
import { published, publisherState } from '../../telemetry/metrics.js';
import { resumed, traced } from '../../telemetry/trace.js';
import { workHeaders } from '../../telemetry/work.js';
import { Broker } from '../connection/broker.js';
import { ConfirmedPublisher, publishTimeoutMs } from './confirmed-publisher.js';
import { replayProperties, type ReplayableDeadLetter } from '../failed/dead-letters.js';
import { Fallback, isWholeByHttp } from '../fallback/fallback.js';
import { KeptChannel } from '../connection/kept-channel.js';
import { encodeBody, messageProperties } from '../message-codec.js';

export interface PublishOptions {
  /** Must be the same when the same message is published again. Random by default. */
  messageId?: string;
  occurredAtMs?: number;
  /** How long to wait for the confirm; default 5 s. */
  timeoutMs?: number;
  /** The client's request and the trace context that caused the message, if they differ from those of the current work. */
  origin?: { requestId?: string; traceparent?: string };
}

const producer = { kind: 'producer', attributes: { 'messaging.system': 'rabbitmq' } } as const;
const states = ['up', 'blocked', 'down'] as const;

/** Publishes messages by name. */
@Injectable()
export class Publisher {
  /** Consumers use it to send retries and dead letters on the same channel. */
  readonly confirmed: ConfirmedPublisher;
  private readonly stockUpdate: KeptChannel;

  constructor(
    private readonly broker: Broker,
    readonly fallback: Fallback,
  ) {
    this.confirmed = new ConfirmedPublisher(broker);
    fallback.watch.needs(() => this.state === 'up');
    this.stockUpdate = new KeptChannel(broker.request, 'plain', { name: 'board' });
    // Start at 0: rate() misses a first sample of 1.
    for (const message of Object.keys(messages)) published.inc({ message, outcome: 'UNROUTABLE' }, 0);
    publisherState.read = () => {
      const current = broker.alarm === null ? this.state : 'blocked';
      return states.map((state) => [{ state }, Number(state === current)]);
    };
  }

  /** `blocked`: the broker is short of memory or disk and refuses publishes. Then accept no work that has to publish. */
  get state(): (typeof states)[number] {
    return this.confirmed.state;
  }

  /** Whether a message with this name has a way now: the broker, or HTTP. If not, accept no work that has to publish it. */
  hasTransport(name: MessageName): boolean {
    const { transport } = this.fallback;
    if (transport === 'http') return isWholeByHttp(name) && this.fallback.isTaken(name);
    return transport === 'broker' && this.state === 'up';
  }

  get pendingCount(): number {
    return this.confirmed.pendingCount;
  }

  /**
   * The message is persistent. Resolves when the broker has confirmed it for every bound queue. While the broker is away, a message that
   * all its consumers take by HTTP goes that way: then it resolves after their commit.
   * @throws PublishError with code and outcome; after `unknown`, publish it again under the same message id
   * @throws PermanentError if the body does not fit its schema
   */
  async publish<N extends MessageName>(name: N, body: MessageBody<N>, options: PublishOptions = {}): Promise<void> {
    await this.publishJson(name, encodeBody(name, body), options);
  }

  /** As {@link publish}, for a body that was checked and written as JSON before (the outbox). */
  publishJson(name: MessageName, json: string, options: PublishOptions = {}): Promise<void> {
    const send = (): Promise<void> => this.send(name, json, options);
    return options.origin
      ? resumed(options.origin, `publish ${name}`, producer, send)
      : traced(`publish ${name}`, producer, send);
  }

  /**
   * Sends a dead letter to the queue in which it failed, and to no other: the same bytes, id and version, with attempts
   * counted from 1 again.
   * @throws PublishError with code and outcome
   */
  async replay(letter: ReplayableDeadLetter): Promise<void> {
    const target = { exchange: '', routingKey: this.broker.names.queue(letter.queue) };
    await this.confirmed.send(target, letter.body, replayProperties(letter), { what: `${letter.name} again` });
  }

  /** Sends a stock update to all gateways. While the connection is down, the stock update is lost; the next one replaces it. */
  publishStockUpdate(stockUpdate: StockUpdate): void {
    const channel = this.stockUpdate.channel;
    if (!channel || this.broker.request.blocked) return;
    const content = Buffer.from(JSON.stringify(stockUpdateSchema.parse(stockUpdate)));
    try {
      channel.publish(this.broker.names.exchange('board'), '', content, {
        persistent: false,
        contentType: 'application/json',
      });
    } catch {
      // The channel has just closed: this stock update is lost, too.
    }
  }

  async close(): Promise<void> {
    await this.confirmed.close();
    await this.stockUpdate.close();
  }

  private async send(name: MessageName, json: string, options: PublishOptions): Promise<void> {
    const envelope = {
      messageId: options.messageId ?? randomUUID(),
      occurredAtMs: options.occurredAtMs ?? Date.now(),
      attempt: 1,
      ...options.origin,
      ...workHeaders(),
    };
    if (this.fallback.transport === 'http' && isWholeByHttp(name))
      return this.fallback.deliver(name, json, envelope, options.timeoutMs ?? publishTimeoutMs);
    const properties = messageProperties(name, envelope);
    const target = { exchange: this.broker.names.exchange('messages'), routingKey: name };
    try {
      await this.confirmed.send(target, Buffer.from(json), properties, {
        what: name,
        ...(options.timeoutMs ? { timeoutMs: options.timeoutMs } : {}),
      });
      published.inc({ message: name, outcome: 'confirmed' });
    } catch (error) {
      published.inc({ message: name, outcome: error instanceof PublishError ? error.code : 'error' });
      throw error;
    }
  }
}

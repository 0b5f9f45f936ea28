import { Injectable } from '@nestjs/common';
import { AmqpConnection } from './amqp-connection.js';
import { BrokerNames } from './topology-declaration.js';

export interface MessagingOptions {
  url: string;
  /** Prefix of every exchange and queue. */
  namespace: string;
  /** The service's name; connections are named `<service>:<role>`. */
  service: string;
  /** Replaces the usual delays of the retry queues, for tests. All services of a namespace need the same delays. */
  retryDelaysMs?: readonly number[];
  /** The way by HTTP: the internal listener of each service, and the secrets, of which the first encrypts. Absent: there is none. */
  fallback?: { urls: Readonly<Record<string, string>>; secrets: readonly string[] };
}

/**
 * The process's three connections, and the broker's names in its namespace. Each purpose has its own connection: if the broker blocks
 * publishing, consumers must still acknowledge messages, and requests must still be answered.
 */
@Injectable()
export class Broker {
  readonly names: BrokerNames;
  readonly publish: AmqpConnection;
  readonly consume: AmqpConnection;
  readonly request: AmqpConnection;

  constructor(options: MessagingOptions) {
    this.names = new BrokerNames(options.namespace, options.retryDelaysMs);
    const connection = (role: string) => new AmqpConnection(options.url, `${options.service}:${role}`);
    this.publish = connection('publish');
    this.consume = connection('consume');
    this.request = connection('request');
  }

  /** The broker only tells a connection about an alarm once it publishes, so either of those that do may be the only one to know. */
  get alarm(): 'memory' | 'disk' | null {
    const blocked = [this.request, this.publish].find((connection) => connection.blocked);
    if (!blocked) return null;
    return blocked.blockedReason.includes('disk') ? 'disk' : 'memory';
  }

  start(): void {
    this.publish.start();
    this.consume.start();
    this.request.start();
  }

  async close(): Promise<void> {
    await Promise.all([this.publish.close(), this.consume.close(), this.request.close()]);
  }
}

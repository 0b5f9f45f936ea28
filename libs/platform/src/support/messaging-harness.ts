import { randomUUID } from 'node:crypto';
import { exchanges, queues, type MessageBody, type QueueName } from '@floodgate/contracts';
import { ConsoleLogger, type ModuleMetadata } from '@nestjs/common';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { Test, type TestingModuleBuilder } from '@nestjs/testing';
import amqp, { type ChannelModel } from 'amqplib';
import { AmqpServer } from '../messaging/consume/amqp-server.js';
import { Broker, type MessagingOptions } from '../messaging/connection/broker.js';
import { PlatformMessagingModule } from '../messaging/messaging.module.js';
import { Publisher } from '../messaging/publish/publisher.js';
import { QueueInspector } from '../messaging/consume/queue-inspector.js';
import { RequestClient } from '../messaging/request/request.client.js';
import { BrokerNames } from '../messaging/connection/topology-declaration.js';
import { ServiceModule } from '../shutdown/service.module.js';
import { Shutdown } from '../shutdown/shutdown.js';
import { eventually } from './eventually.js';

/** Short enough for tests that wait for a dead letter. */
export const retryDelaysMs = [30, 60] as const;

export const testUrl = (name: 'TEST_AMQP_URL' | 'TEST_DATABASE_URL' | 'TEST_REDIS_URL'): string => {
  const url = process.env[name];
  if (!url)
    throw new Error(`${name} is not set: only files named *.int-spec.ts, *.e2e-spec.ts or *.drill-spec.ts get servers`);
  return url;
};

// These tests cause failures on purpose. Set TEST_LOGS to read the log.
const logger = new ConsoleLogger({ logLevels: process.env.TEST_LOGS ? ['log', 'warn', 'error'] : [], colors: false });

interface HarnessOptions extends Partial<MessagingOptions>, Pick<ModuleMetadata, 'controllers' | 'imports'> {}

/** A service with a namespace of its own. */
export class MessagingHarness {
  readonly names: BrokerNames;

  private constructor(
    readonly app: NestFastifyApplication,
    readonly server: AmqpServer,
    readonly namespace: string,
  ) {
    this.names = new BrokerNames(namespace, retryDelaysMs);
  }

  /** @param configure overrides providers, such as the clock or a channel */
  static async start(
    { controllers = [], imports = [], ...options }: HarnessOptions = {},
    configure = (builder: TestingModuleBuilder) => builder,
  ): Promise<MessagingHarness> {
    const namespace = options.namespace ?? `test-${randomUUID()}`;
    const messaging = PlatformMessagingModule.forRoot({
      url: options.url ?? testUrl('TEST_AMQP_URL'),
      namespace,
      service: options.service ?? 'test',
      retryDelaysMs: options.retryDelaysMs ?? retryDelaysMs,
      ...(options.fallback ? { fallback: options.fallback } : {}),
    });
    const builder = Test.createTestingModule({ imports: [ServiceModule, messaging, ...imports], controllers });
    const module = await configure(builder.setLogger(logger)).compile();
    const app = module.createNestApplication<NestFastifyApplication>(new FastifyAdapter());
    const server = app.get(AmqpServer);
    app.connectMicroservice({ strategy: server });
    await app.init();
    await app.startAllMicroservices();
    return new MessagingHarness(app, server, namespace);
  }

  get publisher(): Publisher {
    return this.app.get(Publisher);
  }
  get client(): RequestClient {
    return this.app.get(RequestClient);
  }
  get inspector(): QueueInspector {
    return this.app.get(QueueInspector);
  }
  get broker(): Broker {
    return this.app.get(Broker);
  }

  async ready(): Promise<this> {
    await eventually(() => {
      if (this.publisher.state !== 'up' || this.client.state !== 'up' || !this.server.ready())
        throw new Error('not ready');
    });
    return this;
  }

  /** Stops in the same order as a real service. */
  async close(): Promise<void> {
    const shutdown = this.app.get(Shutdown);
    await shutdown.run('intake');
    await this.server.close();
    await shutdown.run('drain');
    await this.app.close();
  }
}

/** Opens a second connection, to look at the broker and to cause faults. */
async function withBroker<T>(work: (model: ChannelModel) => Promise<T>): Promise<T> {
  const model = await amqp.connect(testUrl('TEST_AMQP_URL'), { noDelay: true });
  model.on('error', () => undefined);
  try {
    return await work(model);
  } finally {
    await model.close();
  }
}

export const withChannel = <T>(work: (channel: amqp.ConfirmChannel) => Promise<T>): Promise<T> =>
  withBroker(async (model) => {
    const channel = await model.createConfirmChannel();
    channel.on('error', () => undefined);
    return work(channel);
  });

/** Deletes every queue and exchange of a namespace. */
export async function dropNamespace(namespace: string): Promise<void> {
  const names = new BrokerNames(namespace, retryDelaysMs);
  await withChannel(async (channel) => {
    for (const queue of Object.keys(queues) as QueueName[]) {
      for (const name of [
        names.queue(queue),
        names.dead(queue),
        ...retryDelaysMs.map((delay) => names.retry(queue, delay)),
      ])
        await channel.deleteQueue(name);
    }
    for (const exchange of Object.keys(exchanges) as (keyof typeof exchanges)[])
      await channel.deleteExchange(names.exchange(exchange));
  });
}

export const laneLoaded = (epoch: number): MessageBody<'lane.loaded'> => ({ saleId: 'sale1', lane: 0, epoch });

export const placeOrder = (...rids: string[]): MessageBody<'place-order'> => ({
  saleId: 'sale1',
  lane: 0,
  epoch: 1,
  reservations: rids.map((rid, index) => ({
    rid,
    accountId: `account-${index}`,
    ipHash: '',
    items: [{ itemId: 'sale1-1', quantity: 1 }],
    number: index + 1,
    reservedAtMs: 1,
  })),
});

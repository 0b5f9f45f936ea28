import type { MessageBody, MessageName } from '@floodgate/contracts';
import type { DynamicModule, Type, ValueProvider } from '@nestjs/common';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { Test, type TestingModuleBuilder } from '@nestjs/testing';
import amqp from 'amqplib';
import { AmqpServer, AmqpServerParts } from '../messaging/consume/amqp.server.js';
import { PlatformMessagingModule } from '../messaging/messaging.module.js';
import { Publisher } from '../messaging/publish/publisher.js';
import { RequestClient } from '../messaging/request/request.client.js';
import { BrokerNames } from '../messaging/connection/topology.declaration.js';
import { postgresOptions, type PostgresOptions } from '../postgres/postgres.module.js';
import { ServiceModule } from '../shutdown/service.module.js';
import { Shutdown } from '../shutdown/shutdown.js';
import { borrowNamespace } from './borrowed.namespace.js';
import { eventually } from './eventually.js';
import { retryDelaysMs, testUrl } from './messaging.harness.js';
import { createDatabase, databaseUrlOf, newDatabaseName } from './test.database.js';

/** The database and the broker namespace of a service. */
export interface Place {
  readonly databaseUrl: string;
  readonly namespace: string;
}

/** A message that the service has published. */
export type Heard = { [N in MessageName]: { name: N; body: MessageBody<N> } }[MessageName];

export interface RunningService {
  app: NestFastifyApplication;
  client: RequestClient;
  publisher: Publisher;
  /** Every message of the namespace since the start, in the order of arrival. */
  heard: Heard[];
  /** Pass it as `beside` to start another instance of the service. */
  readonly place: Place;
  get<T>(token: Type<T> | (abstract new (...args: never[]) => T)): T;
  /** Stops the service, deletes its database, and gives its namespace back. */
  stop(): Promise<void>;
}

/**
 * Runs an app's own module on real servers, with a database and a namespace of its own, and records every message.
 * @param configure overrides providers, such as the clock or a channel
 * @param beside the `place` of a running service, to start another instance of it; stop that other instance first
 */
export async function startService(
  appModule: (urls: { DATABASE_URL: string }) => Type | DynamicModule,
  configure: (builder: TestingModuleBuilder) => TestingModuleBuilder = (builder) => builder,
  beside?: Place,
): Promise<RunningService> {
  const databaseName = newDatabaseName();
  const databaseUrl = beside?.databaseUrl ?? databaseUrlOf(databaseName);
  const ownModule = appModule({ DATABASE_URL: databaseUrl });
  const [database, borrowed] = beside
    ? []
    : await Promise.all([createDatabase(postgresOf(ownModule), databaseName), borrowNamespace()]);
  const namespace = beside?.namespace ?? borrowed!.name;
  const messaging = PlatformMessagingModule.forRoot({
    url: testUrl('TEST_AMQP_URL'),
    namespace,
    service: 'test',
    retryDelaysMs: retryDelaysMs,
  });
  const builder = Test.createTestingModule({
    imports: [ServiceModule, messaging, ownModule],
  });
  const module = await configure(builder).compile();
  const app = module.createNestApplication<NestFastifyApplication>(new FastifyAdapter(), {
    logger: process.env.TEST_LOGS ? ['log', 'warn', 'error'] : false,
  });
  const server = new AmqpServer(app.get(AmqpServerParts, { strict: false }));
  app.connectMicroservice({ strategy: server });
  await app.init();
  await app.startAllMicroservices();
  const client = app.get(RequestClient, { strict: false });
  const publisher = app.get(Publisher, { strict: false });
  await eventually(() => {
    if (publisher.state !== 'up' || client.state !== 'up' || !server.ready()) throw new Error('not ready');
  });
  const listener = await listen(namespace);
  return {
    app,
    client,
    publisher,
    heard: listener.heard,
    place: { databaseUrl, namespace },
    get: (token) => app.get(token as Type, { strict: false }),
    stop: async () => {
      const shutdown = app.get(Shutdown, { strict: false });
      await shutdown.run('intake');
      await server.close();
      await shutdown.run('drain');
      await app.close();
      await listener.close();
      await borrowed?.giveBack();
      await database?.drop();
    },
  };
}

/** The options with which a module or one of its imports connects to Postgres. */
function postgresOf(module: unknown): PostgresOptions | undefined {
  const { providers = [], imports = [] } = module as Partial<DynamicModule>;
  const own = providers.find((one): one is ValueProvider => 'provide' in one && one.provide === postgresOptions);
  return (own?.useValue as PostgresOptions | undefined) ?? imports.map(postgresOf).find(Boolean);
}

async function listen(namespace: string): Promise<{ heard: Heard[]; close: () => Promise<void> }> {
  const heard: Heard[] = [];
  const model = await amqp.connect(testUrl('TEST_AMQP_URL'));
  const channel = await model.createChannel();
  const { queue } = await channel.assertQueue('', { exclusive: true });
  await channel.bindQueue(queue, new BrokerNames(namespace).exchange('messages'), '#');
  await channel.consume(
    queue,
    (message) => {
      if (message)
        heard.push({ name: message.fields.routingKey, body: JSON.parse(message.content.toString('utf8')) } as Heard);
    },
    { noAck: true },
  );
  return { heard, close: () => model.close() };
}

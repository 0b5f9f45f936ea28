import type { MessageBody, MessageName } from '@floodgate/contracts';
import type { DynamicModule, Type, ValueProvider } from '@nestjs/common';
import { type NestFastifyApplication } from '@nestjs/platform-fastify';
import { SchedulerRegistry } from '@nestjs/schedule';
import { type TestingModuleBuilder } from '@nestjs/testing';
import amqp from 'amqplib';
import { Jobs } from '../jobs/jobs.js';
import { Publisher } from '../messaging/publish/publisher.js';
import { RequestClient } from '../messaging/request/request.client.js';
import { BrokerNames } from '../messaging/connection/topology-declaration.js';
import { postgresOptions, type PostgresOptions } from '../postgres/postgres.module.js';
import { borrowNamespace } from './borrowed-namespace.js';
import { MessagingHarness, testUrl } from './messaging-harness.js';
import { createDatabase, databaseUrlOf, newDatabaseName } from './test-database.js';

/** The database and the broker namespace of a service. */
export interface ServicePlace {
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
  readonly place: ServicePlace;
  get<T>(token: Type<T> | (abstract new (...args: never[]) => T)): T;
  /** Waits for a run that starts after this call. `Jobs.run` may join one that began before the test's last change. */
  runJob(name: string): Promise<void>;
  /** Stops the service, deletes its database, and gives its namespace back. */
  stop(): Promise<void>;
}

/**
 * Runs an app's own module on real servers, with a database and a namespace of its own, and records every message.
 * Cron schedules are stopped, so that no test depends on the time of day. Use `runJob` to run such a job.
 * @param configure overrides providers, such as the clock or a channel
 * @param beside the `place` of a running service, to start another instance of it; stop that other instance first
 */
export async function startService(
  appModule: (urls: { DATABASE_URL: string }) => Type | DynamicModule,
  configure?: (builder: TestingModuleBuilder) => TestingModuleBuilder,
  beside?: ServicePlace,
): Promise<RunningService> {
  const databaseName = newDatabaseName();
  const databaseUrl = beside?.databaseUrl ?? databaseUrlOf(databaseName);
  const ownModule = appModule({ DATABASE_URL: databaseUrl });
  const [database, borrowed] = beside
    ? []
    : await Promise.all([createDatabase(postgresOf(ownModule), databaseName), borrowNamespace()]);
  const namespace = beside?.namespace ?? borrowed!.name;
  const harness = await MessagingHarness.start({ namespace, imports: [ownModule] }, configure);
  const { app, client, publisher } = await harness.ready();
  for (const cron of app.get(SchedulerRegistry, { strict: false }).getCronJobs().values()) await cron.stop();
  const listener = await listen(namespace);
  return {
    app,
    client,
    publisher,
    heard: listener.heard,
    place: { databaseUrl, namespace },
    get: (token) => app.get(token as Type, { strict: false }),
    runJob: (name) => {
      const jobs = app.get(Jobs, { strict: false });
      jobs.wake(name);
      return jobs.run(name);
    },
    stop: async () => {
      await harness.close();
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

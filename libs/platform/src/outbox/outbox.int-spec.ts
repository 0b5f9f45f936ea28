import { Controller, Module } from '@nestjs/common';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { Test } from '@nestjs/testing';
import { AmqpServer } from '../messaging/consume/amqp-server.js';
import { Consume, type DeliveryOf } from '../messaging/consume/handler-decorators.js';
import { PlatformMessagingModule } from '../messaging/messaging.module.js';
import { Publisher } from '../messaging/publish/publisher.js';
import { BrokerNames } from '../messaging/connection/topology-declaration.js';
import { Database } from '../postgres/database.js';
import { PostgresModule } from '../postgres/postgres.module.js';
import { Shutdown } from '../shutdown/shutdown.js';
import { borrowNamespace, type BorrowedNamespace } from '../support/borrowed-namespace.js';
import { eventually, gate } from '../support/eventually.js';
import { retryDelaysMs, laneLoaded, testUrl, withChannel } from '../support/messaging-harness.js';
import { createDatabase } from '../support/test-database.js';
import { TcpProxy } from '../support/tcp-proxy.js';
import { wholeOf, workFor } from '../telemetry/work.js';
import { OutboxModule } from './outbox.module.js';
import { OutboxRelay } from './outbox-relay.js';
import { outboxOriginSql, outboxTableSql } from './outbox-sql.js';
import { Outbox } from './outbox.js';
import type { Migration } from '../postgres/migration.js';

const createBoxes: Migration = { name: 'CreateBoxes1700000000000', sql: [outboxTableSql, outboxOriginSql] };

let seen: DeliveryOf<'order.note-loaded'>[];

@Controller()
class Listener {
  @Consume('order.note-loaded')
  async note(messages: DeliveryOf<'order.note-loaded'>[]): Promise<void> {
    seen.push(...messages);
  }
}

describe('the outbox', () => {
  const proxy = new TcpProxy(new URL(testUrl('TEST_AMQP_URL')));
  let disposable: Awaited<ReturnType<typeof createDatabase>>;
  let borrowed: BorrowedNamespace;
  let namespace: string;
  let app: NestFastifyApplication;
  let server: AmqpServer;

  beforeAll(async () => {
    disposable = await createDatabase();
    borrowed = await borrowNamespace();
    namespace = borrowed.name;
    const url = await proxy.start();

    @Module({
      imports: [
        PlatformMessagingModule.forRoot({ url, namespace, service: 'test', retryDelaysMs: retryDelaysMs }),
        PostgresModule.forRoot({
          url: disposable.url,
          schema: 'boxes',
          applicationName: 'test',
          migrations: [createBoxes],
        }),
        OutboxModule,
      ],
      controllers: [Listener],
    })
    class TestModule {}

    app = (
      await Test.createTestingModule({ imports: [TestModule] }).compile()
    ).createNestApplication<NestFastifyApplication>(new FastifyAdapter(), { logger: false });
    server = app.get(AmqpServer);
    app.connectMicroservice({ strategy: server });
    await app.init();
    await app.startAllMicroservices();
  });

  beforeEach(async () => {
    seen = [];
    await eventually(() => expect([app.get(Publisher).state, server.ready()]).toEqual(['up', true]));
  });

  afterEach(async () => {
    await eventually(async () => expect(await app.get(OutboxRelay).pending()).toBe(0), 20_000);
  });

  afterAll(async () => {
    await server.close();
    await app.get(Shutdown).run('drain');
    await app.close();
    await proxy.stop();
    await borrowed.giveBack();
    await disposable.drop();
  });

  const add = (...epochs: number[]) =>
    app.get(Database).transaction((tx) => app.get(Outbox).add(tx, 'lane.loaded', epochs.map(laneLoaded)));
  const epochs = () => [...new Set(seen.map(({ body }) => body.epoch))].sort((a, b) => a - b);

  it('publishes each committed message once, and deletes it', async () => {
    const all = Array.from({ length: 450 }, (_, index) => index + 1);
    await add(...all);
    await eventually(() => expect(epochs()).toEqual(all));
    await eventually(async () => expect(await app.get(OutboxRelay).pending()).toBe(0));
    expect(new Set(seen.map(({ messageId }) => messageId)).size).toBe(all.length);
  });

  it('keeps the request id of each message, whichever commit wakes the relay', async () => {
    await wholeOf(workFor('request-1'), () => add(1));
    await add(2);
    await eventually(() =>
      expect(seen.map(({ body, requestId }) => `${body.epoch} ${requestId}`).sort()).toEqual([
        '1 request-1',
        '2 undefined',
      ]),
    );
  });

  it('publishes nothing of a transaction that was rolled back', async () => {
    await app
      .get(Database)
      .transaction(async (tx) => {
        await app.get(Outbox).add(tx, 'lane.loaded', [laneLoaded(1)]);
        throw new Error('no');
      })
      .catch(() => undefined);
    await add(2);
    await eventually(() => expect(epochs()).toEqual([2]));
  });

  it('publishes a row that commits after a row with a higher id', async () => {
    const { opened, open } = gate();
    const slow = app.get(Database).transaction(async (tx) => {
      await app.get(Outbox).add(tx, 'lane.loaded', [laneLoaded(1)]);
      await opened;
    });
    await eventually(async () => {
      await add(2);
      expect(epochs()).toContain(2);
    });
    open();
    await slow;
    await eventually(() => expect(epochs()).toEqual([1, 2]));
  });

  it('waits while the broker is down', async () => {
    proxy.refuse();
    await add(1, 2, 3);
    await eventually(() => expect(app.get(Publisher).state).toBe('down'));
    expect(await app.get(OutboxRelay).pending()).toBe(3);
    proxy.accept();
    await eventually(() => expect(epochs()).toEqual([1, 2, 3]), 20_000);
  });

  it('a message that cannot be routed does not block the others', async () => {
    const names = new BrokerNames(namespace, retryDelaysMs);
    await withChannel((channel) =>
      channel.unbindQueue(names.queue('order.place-order'), names.exchange('messages'), 'place-order'),
    );
    await app.get(Database).transaction((tx) =>
      app.get(Outbox).add(tx, 'place-order', [
        {
          saleId: 's',
          lane: 0,
          epoch: 1,
          reservations: [
            { rid: 'r', accountId: 'a', ipHash: '', items: [{ itemId: 'i', quantity: 1 }], number: 1, reservedAtMs: 1 },
          ],
        },
      ]),
    );
    await add(5);
    await eventually(() => expect(epochs()).toEqual([5]));
  });
});

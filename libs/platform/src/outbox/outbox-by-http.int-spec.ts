import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { Controller } from '@nestjs/common';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { Test } from '@nestjs/testing';
import { AmqpServer } from '../messaging/consume/amqp-server.js';
import { Consume, type DeliveryOf } from '../messaging/consume/handler-decorators.js';
import { PlatformMessagingModule } from '../messaging/messaging.module.js';
import { Database } from '../postgres/database.js';
import { PostgresModule } from '../postgres/postgres.module.js';
import { Shutdown } from '../shutdown/shutdown.js';
import { borrowNamespace, type BorrowedNamespace } from '../support/borrowed-namespace.js';
import { eventually } from '../support/eventually.js';
import { FallbackListeners } from '../support/fallback-listeners.js';
import { laneLoaded, retryDelaysMs, testUrl } from '../support/messaging-harness.js';
import { createDatabase } from '../support/test-database.js';
import { TcpProxy } from '../support/tcp-proxy.js';
import { OutboxModule } from './outbox.module.js';
import { outboxOriginSql, outboxTableSql } from './outbox-sql.js';
import { Outbox } from './outbox.js';
import type { Migration } from '../postgres/migration.js';

jest.setTimeout(60_000);

const createOutbox: Migration = { name: 'CreateOutbox1700000000000', sql: [outboxTableSql, outboxOriginSql] };

/** The queue of each message that has arrived. */
const seen: string[] = [];
let syncFails = false;
/** The names of the messages that have brought new words, sellers or terms. */
const offerChanges: string[] = [];

@Controller()
class Listener {
  @Consume('seckill.sync-stock')
  async sync(): Promise<void> {
    seen.push(syncFails ? 'failed' : 'sync-stock');
    if (syncFails) throw new Error('not now');
  }

  @Consume('seckill.change-sale')
  async change(): Promise<void> {
    seen.push('change-sale');
  }

  @Consume('order.copy-sale')
  async copy(): Promise<void> {
    seen.push('copy-sale');
  }

  @Consume('order.note-offer')
  async noteOffer([message]: DeliveryOf<'order.note-offer'>[]): Promise<void> {
    offerChanges.push(message!.name);
  }

  @Consume('order.note-terms')
  async noteTerms([message]: DeliveryOf<'order.note-terms'>[]): Promise<void> {
    offerChanges.push(message!.name);
  }

  @Consume('notification.note-sale')
  async noteSale(): Promise<void> {
    seen.push('note-sale');
  }

  @Consume('order.note-loaded')
  async noteLoaded(): Promise<void> {
    seen.push('note-loaded');
  }
}

const proxy = new TcpProxy(new URL(testUrl('TEST_AMQP_URL')));
let disposable: Awaited<ReturnType<typeof createDatabase>>;
let borrowed: BorrowedNamespace;
let listeners: FallbackListeners;
let app: NestFastifyApplication;
let server: AmqpServer;

beforeAll(async () => {
  disposable = await createDatabase();
  borrowed = await borrowNamespace();
  listeners = await FallbackListeners.start('order', 'seckill');
  proxy.refuse();
  const url = await proxy.start();
  const fallback = listeners.options;
  const migrations = [createOutbox];
  const module = await Test.createTestingModule({
    imports: [
      PlatformMessagingModule.forRoot({ url, namespace: borrowed.name, service: 'test', retryDelaysMs, fallback }),
      PostgresModule.forRoot({ url: disposable.url, schema: 'boxes', applicationName: 'test', migrations }),
      OutboxModule,
    ],
    controllers: [Listener],
  }).compile();
  app = module.createNestApplication<NestFastifyApplication>(new FastifyAdapter(), { logger: false });
  server = app.get(AmqpServer);
  app.connectMicroservice({ strategy: server });
  await app.init();
  await app.startAllMicroservices();
  for (const service of ['order', 'seckill']) listeners.serve(service, app);
});
afterAll(async () => {
  await server.close();
  await app.get(Shutdown).run('drain');
  await app.close();
  await Promise.all([proxy.stop(), listeners.stop(), borrowed.giveBack(), disposable.drop()]);
});

it('without the broker, the order service gets new words, sellers and terms, because its orders must name them', async () => {
  const outbox = app.get(Outbox);
  await app.get(Database).transaction(async (tx) => {
    await outbox.add(tx, 'sale.reworded', [{ saleId: 'sale1', version: 2, fromMs: 1, title: 'Autumn', items: [] }]);
    await outbox.add(tx, 'seller.changed', [{ merchantId: 'shop1', fromMs: 1, seller: { name: 'Hearth' } }]);
    await outbox.add(tx, 'shop.saved', [{ merchantId: 'shop1', terms: null, savedAtMs: 1 }]);
  });
  await eventually(() => expect(offerChanges.toSorted()).toEqual(['sale.reworded', 'seller.changed', 'shop.saved']));
});

it('without the broker, the outbox posts what a sale needs, and keeps each message until all its consumers have it', async () => {
  const database = app.get(Database);
  const outbox = app.get(Outbox);
  const waiting = async () =>
    (await database.query<{ name: string }>('SELECT name FROM outbox ORDER BY id')).map(({ name }) => name);
  syncFails = true;
  await database.transaction(async (tx) => {
    await outbox.add(tx, 'lane.loaded', [laneLoaded(1)]);
    await outbox.add(tx, 'sale.changed', [{ saleId: 'sale1', version: 2, state: 'PAUSED' }]);
    await outbox.add(tx, 'sync-stock', [{ saleId: 'sale1', lane: 0, rows: [] }]);
  });
  await eventually(() => expect(seen).toContain('failed'));
  syncFails = false;
  await eventually(async () => expect(await waiting()).toEqual(['lane.loaded', 'sale.changed']), 10_000);
  expect(seen.filter((one) => one !== 'failed').toSorted()).toEqual(['change-sale', 'copy-sale', 'sync-stock']);

  proxy.accept();
  await eventually(() => expect(seen).toEqual(expect.arrayContaining(['note-loaded', 'note-sale'])));
  await eventually(async () => expect(await waiting()).toEqual([]));
});

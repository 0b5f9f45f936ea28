import 'reflect-metadata';
import { fork } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { queues, type QueueName, type Reservation } from '@floodgate/contracts';
import { Database, setLogLevel } from '@floodgate/platform';
import { createDatabase, dropNamespace, withChannel } from '@floodgate/platform/testing';
import { migrations } from '../../../../apps/order/src/migrations/migrations.js';
import { PaymentWebhookHandler } from '../../../../apps/order/src/payment/race/payment-webhook-handler.js';
import { StartPayment } from '../../../../apps/order/src/payment/start/start-payment.js';
import { SealStore } from '../../../../apps/order/src/records/proof/seal.store.js';
import { largeSale, messagesOf } from './large-sale.js';
import { watchPostgres } from './postgres-figures.js';
import { serveTasks, settings, type Done } from './program.js';
import { startOrder } from './start-order.js';

// The whole order service with one sale, on a database of its own. All instances store orders, and this one takes the payments.

/** The work for each second of a round. */
const perSecond = { orders: 12_000, payments: 2_000 };
const warmUp = { orders: 20_000, payments: 3_000 };
const earlierOrdersAtOnce = 100_000;
/** Payments are requests, and have no queue. This many fill the batches of a lane. */
const payersAtOnce = 1_024;
const pollMs = 100;

setLogLevel('fatal');
const own = await createDatabase({ schema: 'orders', migrations });
await delayCommits(settings.commitMs);
const shared = { databaseUrl: own.url, namespace: `test-${randomUUID()}`, secret: randomUUID() };
const service = await startOrder(shared);
const stopOthers = await Promise.all(Array.from({ length: settings.instances - 1 }, addInstance));
const database = service.app.get(Database);
const sale = largeSale(settings.lanes);
let stored = 0;
let unpaid: Reservation[] = [];

await service.publisher.publish('sale.approved', sale);
await until('SELECT count(*) > 0 AS done FROM lane_item');
while (stored < settings.earlierOrders) {
  await storeOrders(earlierOrdersAtOnce);
  await purgeOtherQueues();
  console.error(`  ${stored.toLocaleString('en')} earlier orders`);
}
await storeOrders(warmUp.orders);
await pay(warmUp.payments);
serveTasks(
  {
    orders: (seconds) => storeOrders(Math.round(seconds * perSecond.orders)),
    payments: (seconds) => pay(Math.round(seconds * perSecond.payments)),
  },
  async () => {
    await Promise.all([service.close(), ...stopOthers.map((stop) => stop())]);
    await Promise.all([own.drop(), dropNamespace(service.namespace)]);
  },
);

/** Publishes all reservations at once, which is many times faster than the service stores them. */
function storeOrders(count: number): Promise<Done> {
  const messages = messagesOf(sale, stored, count);
  unpaid = messages.flatMap(({ reservations }) => reservations).sort((a, b) => a.number - b.number);
  stored += count;
  return measure(count, async () => {
    await Promise.all(messages.map((message) => service.publisher.publish('place-order', message)));
    await until(`SELECT sum(held + sold) = ${stored} AS done FROM lane_item`);
  });
}

/** Starts the payments of the newest orders, and handles the provider's webhook for each. */
function pay(count: number): Promise<Done> {
  const starts = service.app.get(StartPayment);
  const webhooks = service.app.get(PaymentWebhookHandler);
  const waiting = unpaid.splice(-count).values();
  const payInTurn = async (): Promise<void> => {
    for (const { rid, accountId } of waiting) {
      const started = await starts.start({ rid, accountId, key: randomUUID(), provider: 'sandbox', returnUrl: null });
      if (!started.ok) throw new Error(`a payment was refused: ${started.code}`);
      const { paymentId, amount } = started.value.payment;
      const event = { id: randomUUID(), type: 'payment.captured', occurredAt: new Date().toISOString() };
      const outcome = await webhooks.handle('sandbox', { ...event, paymentId, orderId: rid, amount });
      if (outcome !== 'mark-paid') throw new Error(`a webhook has paid no order: ${outcome}`);
    }
  };
  return measure(count, () => Promise.all(Array.from({ length: payersAtOnce }, payInTurn)));
}

/** The work is done when its messages are sent and its ledger entries are sealed. */
async function measure(operations: number, work: () => Promise<unknown>): Promise<Done> {
  const readFigures = await watchPostgres(database);
  const startedAtMs = performance.now();
  await work();
  await until('SELECT NOT EXISTS (SELECT FROM outbox) AS done');
  while ((await service.app.get(SealStore).sealNext(sale.saleId)) > 0);
  return { operations, seconds: (performance.now() - startedAtMs) / 1_000, extra: await readFigures(operations) };
}

async function until(query: string): Promise<void> {
  while (!(await database.query<{ done: boolean }>(query))[0]!.done) await pause(pollMs);
}

/** Postgres waits this long before it flushes its log. The transaction keeps its locks, as if it waited for a standby. */
async function delayCommits(ms: number): Promise<void> {
  const connection = new Database({ url: own.url, schema: 'orders', applicationName: 'bench' });
  await connection.query(`ALTER DATABASE ${own.name} SET commit_siblings = 0`);
  await connection.query(`ALTER DATABASE ${own.name} SET commit_delay = ${ms * 1_000}`);
  await connection.close();
}

/** Starts another instance in a process of its own. @returns a function that stops it */
async function addInstance(): Promise<() => Promise<unknown>> {
  const child = fork(path.join(import.meta.dirname, 'order-instance.js'));
  const ended = once(child, 'exit');
  child.send(shared);
  await Promise.race([once(child, 'message'), ended]);
  if (!child.connected) throw new Error('an order instance ended before it was ready');
  return () => {
    child.disconnect();
    return ended;
  };
}

/** The other services do not run, so their messages would fill the broker. */
function purgeOtherQueues(): Promise<void> {
  return withChannel(async (channel) => {
    for (const queue of Object.keys(queues) as QueueName[])
      if (!queue.startsWith('order.')) await channel.purgeQueue(service.names.queue(queue));
  });
}

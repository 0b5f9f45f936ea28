import 'reflect-metadata';
import { setTimeout as wait } from 'node:timers/promises';
import type { Reservation } from '@floodgate/contracts';
import { MessagingHarness } from '@floodgate/platform/testing';
import { serveMeasurements, settings } from './program.js';

/** The sender waits while more messages are in the queue, so that the measurement includes their delivery. */
const waitingMax = 128;

/** Publishes reservations like seckill, and waits for the broker's confirm. */
const harness = await MessagingHarness.start({
  url: settings.amqpUrl,
  namespace: settings.namespace,
  service: 'queue-sender',
});
await harness.ready();
const queue = harness.names.queue('order.place-order');
const reservations = Array.from({ length: settings.batchSize }, (_, nth): Reservation => ({
  rid: `Bench1.${String(nth).padStart(22, '0')}`,
  accountId: `bench-${String(nth).padStart(18, '0')}`,
  ipHash: '',
  items: [{ itemId: 'Bench1-1', quantity: 1 }],
  number: 1_000_000 + nth,
  reservedAtMs: Date.now(),
}));

async function untilShort(): Promise<void> {
  while ((await harness.inspector.ready(queue)) > waitingMax) await wait(5);
}

let short = Promise.resolve();
await serveMeasurements(64, async (nth) => {
  if (nth % waitingMax === waitingMax - 1) short = untilShort();
  await short;
  await harness.publisher.publish('place-order', { saleId: 'Bench1', lane: nth % 8, epoch: 1, reservations });
  return reservations.length;
});

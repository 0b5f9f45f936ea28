import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { exchanges, queues, type QueueName } from '@floodgate/contracts';
import type { Channel } from 'amqplib';
import { Client } from 'pg';
import { BrokerNames, declareTopology } from '../messaging/connection/topology-declaration.js';
import { retryDelaysMs, testUrl, withChannel } from './messaging-harness.js';

const notFound = 404;

export interface BorrowedNamespace {
  readonly name: string;
  /** Call it when every connection of the test to the broker is closed. */
  giveBack(): Promise<void>;
}

/**
 * An empty namespace of the broker, which no other test uses until it is given back. Its queues stay for the next test,
 * because the broker needs a second of CPU to make and delete them.
 */
export async function borrowNamespace(): Promise<BorrowedNamespace> {
  // The server frees the lock when the connection ends, so also after a test run that was killed.
  const lock = new Client({ connectionString: testUrl('TEST_DATABASE_URL') });
  lock.on('error', () => undefined);
  await lock.connect();
  for (let number = 1; ; number++) {
    const name = `test-${topologyVersion()}-${number}`;
    const { rows } = await lock.query<{ taken: boolean }>(
      'SELECT pg_try_advisory_lock(hashtextextended($1, 0)) AS taken',
      [name],
    );
    if (!rows[0]!.taken) continue;
    await empty(new BrokerNames(name, retryDelaysMs));
    return { name, giveBack: () => lock.end() };
  }
}

/** A queue cannot be declared with other arguments than it has, so each version of the topology has namespaces of its own. */
function topologyVersion(): string {
  const declaration = readFileSync(new URL('../messaging/connection/topology-declaration.ts', import.meta.url));
  const tables = JSON.stringify([exchanges, queues, retryDelaysMs]);
  return createHash('sha256').update(declaration).update(tables).digest('hex').slice(0, 12);
}

/**
 * Removes the messages of the previous test, in the order in which messages pass through the queues. If a queue is missing, declares all of
 * them first. Services declare the bindings again when they connect.
 */
async function empty(names: BrokerNames): Promise<void> {
  const all = Object.keys(queues) as QueueName[];
  const retries = all.flatMap((queue) => retryDelaysMs.map((delayMs) => names.retry(queue, delayMs)));
  const others = [...all.map((name) => names.queue(name)), ...all.map((name) => names.dead(name))];
  const purge = async (channel: Channel): Promise<void> => {
    for (const queue of [...retries, ...others]) await channel.purgeQueue(queue);
  };
  try {
    await withChannel(purge);
  } catch (error) {
    if ((error as { code?: number }).code !== notFound) throw error;
    await withChannel((channel) => declareTopology(channel, names));
    await withChannel(purge);
  }
}

import { exchanges, queues, type QueueName } from '@floodgate/contracts';
import type { BrokerNames } from '@floodgate/platform';
import amqp from 'amqplib';

/** Deletes the queues and exchanges of a platform that has stopped. The broker spends CPU time and memory even on unused queues. */
export async function deleteNamespace(url: string, names: BrokerNames): Promise<void> {
  const connection = await amqp.connect(url, { noDelay: true });
  connection.on('error', () => undefined); // The calls below throw.
  try {
    const channel = await connection.createChannel();
    channel.on('error', () => undefined);
    for (const queue of Object.keys(queues) as QueueName[])
      for (const name of new Set([...names.tiers(queue), names.queue(queue), names.dead(queue)]))
        await channel.deleteQueue(name);
    for (const exchange of Object.keys(exchanges) as (keyof typeof exchanges)[])
      await channel.deleteExchange(names.exchange(exchange));
  } finally {
    await connection.close();
  }
}

import { queues } from '@floodgate/contracts';
import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import type { Channel } from 'amqplib';
import { errorText, InfrastructureError } from '../../errors.js';
import { Broker } from '../connection/broker.js';
import { KeptChannel } from '../connection/kept-channel.js';
import type { ReplyBody } from '../request/reply.js';
import { replyTo } from '../request/request.client.js';
import { readReplay, replayProperties, type ReplayableDeadLetter } from './dead-letters.js';

/** What became of a replayed message. `unanswered`: its consumer has not taken it yet, and may still process it. */
export type Replayed = 'processed' | 'unanswered' | { failed: string };

/**
 * Sends dead letters to their queues for one attempt each, and waits for what their consumers say. A message that fails is a dead letter
 * again at once. The broker does not confirm these messages, so a letter must be kept until it is processed.
 */
@Injectable()
export class DeadLetterReplayer implements OnApplicationShutdown {
  private readonly kept: KeptChannel;
  private readonly waiting = new Map<string, (result: Replayed) => void>();
  private sequence = 0;

  constructor(private readonly broker: Broker) {
    this.kept = new KeptChannel(broker.request, 'plain', {
      name: 'replay',
      setup: async (channel) => {
        channel.on('return', ({ properties }) => this.settle(properties.correlationId, 'unanswered'));
        await channel.consume(
          replyTo,
          (message) => {
            if (!message) return this.kept.reopen();
            const reply = JSON.parse(message.content.toString('utf8')) as ReplyBody;
            this.settle(message.properties.correlationId, 'error' in reply ? { failed: reply.error } : 'processed');
          },
          { noAck: true },
        );
      },
      lost: () => {
        for (const id of [...this.waiting.keys()]) this.settle(id, 'unanswered');
      },
    });
  }

  /**
   * @returns a result for each letter, in their order.
   * @throws InfrastructureError if the broker takes no messages; nothing was sent then
   */
  async replay(letters: readonly ReplayableDeadLetter[], withinMs: number): Promise<Replayed[]> {
    const { channel } = this.kept;
    if (!channel || this.broker.request.blocked) throw new InfrastructureError('the broker takes no messages');
    return Promise.all(letters.map((letter) => this.send(channel, letter, withinMs)));
  }

  async onApplicationShutdown(): Promise<void> {
    await this.kept.close();
  }

  private send(channel: Channel, letter: ReplayableDeadLetter, withinMs: number): Promise<Replayed> {
    try {
      readReplay(letter);
    } catch (error) {
      return Promise.resolve({ failed: errorText(error) });
    }
    return new Promise((resolve) => {
      const correlationId = (++this.sequence).toString(36);
      const timer = setTimeout(() => this.settle(correlationId, 'unanswered'), withinMs);
      this.waiting.set(correlationId, (result) => {
        clearTimeout(timer);
        resolve(result);
      });
      const properties = replayProperties(letter, queues[letter.queue].attempts);
      try {
        channel.publish('', this.broker.names.queue(letter.queue), letter.body, {
          ...properties,
          persistent: true,
          mandatory: true,
          replyTo,
          correlationId,
        });
      } catch {
        this.settle(correlationId, 'unanswered'); // The channel has just closed, and nothing was sent.
      }
    });
  }

  private settle(id: unknown, result: Replayed): void {
    const settled = this.waiting.get(String(id));
    this.waiting.delete(String(id));
    settled?.(result);
  }
}

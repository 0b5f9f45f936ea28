import { queues, type QueueName } from '@floodgate/contracts';
import type { ConsumeMessage, Options } from 'amqplib';
import { errorText, PermanentError } from '../../errors.js';
import {
  decodeMessage,
  envelopeOf,
  messageProperties,
  originOf,
  type Delivery,
  type Envelope,
} from '../message-codec.js';

/** A message that could not be processed. `body` is kept as it came, even if it cannot be read. */
export interface DeadLetter {
  queue: QueueName;
  name: string;
  messageId: string;
  body: Buffer;
  headers: Record<string, unknown>;
  /** `permanent`: no retry could help. `attempts-exhausted`: all retries failed. `broker`: the broker itself moved it here. */
  reason: DeadReason;
  firstError: string;
  lastError: string;
  attempts: number;
  occurredAtMs: number;
}

/** The part of a dead letter that a replay needs. */
export type ReplayableDeadLetter = Pick<
  DeadLetter,
  'queue' | 'name' | 'messageId' | 'body' | 'headers' | 'occurredAtMs'
>;

export type DeadReason = 'permanent' | 'attempts-exhausted' | 'broker';

/**
 * Properties for the next attempt. They are written anew: a copied `x-death` header would trigger the broker's cycle
 * detection, which drops messages silently.
 */
export function retryProperties(
  message: ConsumeMessage,
  envelope: Envelope & { name: string },
  error: unknown,
): Options.Publish {
  const properties = messageProperties(envelope.name, { ...envelope, attempt: envelope.attempt + 1 });
  return { ...properties, headers: { ...properties.headers, ...errorsOf(message, error) } };
}

export function deadLetterProperties(
  message: ConsumeMessage,
  queue: QueueName,
  reason: DeadReason,
  error: unknown,
): Options.Publish {
  const envelope = envelopeOf(message);
  const properties = messageProperties(envelope.name, envelope);
  // What the sender wrote stays unchanged for a replay and for people, above all the version.
  const v: unknown = message.properties.headers?.v;
  return {
    ...properties,
    headers: { ...properties.headers, ...(v === undefined ? {} : { v }), ...errorsOf(message, error), queue, reason },
  };
}

/** What a replay sends with the body: the same id and version. Its attempts are counted from `attempt` on. */
export function replayProperties(
  { name, messageId, occurredAtMs, headers: { v, requestId, traceparent } }: ReplayableDeadLetter,
  attempt = 1,
): Options.Publish {
  const properties = messageProperties(name, { messageId, occurredAtMs, attempt });
  const kept = { ...(v === undefined ? {} : { v }), ...originOf({ requestId, traceparent }) };
  return { ...properties, headers: { ...properties.headers, ...kept } };
}

/**
 * Reads the letter as its consumer would read the replayed message.
 * @throws PermanentError if the replay would become a dead letter at once
 */
export function readReplay(letter: ReplayableDeadLetter): Delivery {
  if (!Object.hasOwn(queues, letter.queue)) throw new PermanentError(`there is no queue ${letter.queue} any more`);
  const message = { content: letter.body, properties: replayProperties(letter), fields: { routingKey: letter.queue } };
  return decodeMessage(message as ConsumeMessage, queues[letter.queue].binds);
}

export function readDeadLetter(message: ConsumeMessage, queue: QueueName): DeadLetter {
  const headers = (message.properties.headers ?? {}) as Record<string, unknown>;
  const { attempt, name, messageId, occurredAtMs } = envelopeOf(message);
  const text = (value: unknown, fallback: string) => (typeof value === 'string' ? value : fallback);
  return {
    queue: Object.hasOwn(queues, String(headers.queue)) ? (headers.queue as QueueName) : queue,
    name,
    messageId,
    body: message.content,
    headers,
    reason: headers.reason === 'permanent' || headers.reason === 'attempts-exhausted' ? headers.reason : 'broker',
    firstError: text(headers.firstError, 'dead-lettered by the broker'),
    lastError: text(headers.lastError, 'dead-lettered by the broker'),
    attempts: attempt,
    occurredAtMs,
  };
}

function errorsOf(message: ConsumeMessage, error: unknown): { firstError: string; lastError: string } {
  const first: unknown = message.properties.headers?.firstError;
  const last = errorText(error);
  return { firstError: typeof first === 'string' ? first : last, lastError: last };
}

import { randomUUID } from 'node:crypto';
import type { ConsumeMessage, Options } from 'amqplib';
import { errorText } from '../../errors.js';
import type { BrokerNames } from '../connection/topology-declaration.js';
import { encodeBody, messageProperties, type Delivery } from '../message-codec.js';

type Body = Delivery['body'];

/** A message that was delivered, but cannot be handled now. */
export interface Unhandled {
  message: ConsumeMessage;
  delivery: Delivery;
}

/** A message for the retry queue with this delay. */
export interface Postponed {
  delayMs: number;
  content: Buffer;
  properties: Options.Publish;
}

/** Messages that become one. */
interface Joined {
  first: Unhandled;
  body: Body;
  delayMs: number;
  occurredAtMs: number;
  postponedAtMs: number;
}

/**
 * The messages that bring these back later, without counting an attempt. The delay grows with the time that they have waited, and `join`
 * makes them fewer. Otherwise the backlog of a long lock would keep the broker busy, and fill the queue in front of other messages.
 * @param join makes one body of two, or returns null
 */
export function postponed(
  messages: readonly Unhandled[],
  why: unknown,
  { retryDelays }: Pick<BrokerNames, 'retryDelays'>,
  join: (one: Body, other: Body) => Body | null = () => null,
): Postponed[] {
  const all: Joined[] = [];
  const open = new Map<number, Joined>();
  const nowMs = Date.now();
  for (const one of messages) {
    const { body, occurredAtMs, attempt } = one.delivery;
    const header: unknown = one.message.properties.headers?.postponedAt;
    const postponedAtMs = typeof header === 'number' ? header : nowMs;
    const delayMs = retryDelays.findLast((ms) => ms <= (nowMs - postponedAtMs) / 2) ?? retryDelays[0]!;
    // A message that has failed keeps its id and its attempts.
    const before = attempt === 1 ? open.get(delayMs) : undefined;
    const both = before && join(before.body, body);
    if (both) {
      before.body = both;
      before.occurredAtMs = Math.min(before.occurredAtMs, occurredAtMs);
      before.postponedAtMs = Math.min(before.postponedAtMs, postponedAtMs);
      continue;
    }
    all.push({ first: one, body, delayMs, occurredAtMs, postponedAtMs });
    if (attempt === 1) open.set(delayMs, all.at(-1)!);
  }
  return all.map((joined) => encoded(joined, why));
}

/** The properties are written anew, as those of a retry. */
function encoded({ first, body, delayMs, occurredAtMs, postponedAtMs }: Joined, why: unknown): Postponed {
  const { message, delivery } = first;
  const isAlone = body === delivery.body;
  const messageId = isAlone ? delivery.messageId : randomUUID();
  const properties = messageProperties(delivery.name, { ...delivery, messageId, occurredAtMs });
  const firstError: unknown = message.properties.headers?.firstError;
  const added = { postponedAt: postponedAtMs, lastError: errorText(why), ...(firstError ? { firstError } : {}) };
  return {
    delayMs,
    content: isAlone ? message.content : Buffer.from(encodeBody(delivery.name, body)),
    properties: { ...properties, headers: { ...properties.headers, ...added } },
  };
}

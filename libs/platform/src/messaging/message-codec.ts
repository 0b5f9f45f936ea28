import { messages, type MessageBody, type MessageName } from '@floodgate/contracts';
import type { ConsumeMessage, Options } from 'amqplib';
import { PermanentError } from '../errors.js';
import { requestIdPattern } from '../telemetry/work.js';
import { parseBy } from './schema-check.js';

/** The version of the envelope and the bodies. Receivers ignore unknown fields and refuse other versions. */
const envelopeVersion = 1;

/** One message, as its handler gets it. `attempt` starts at 1. */
export type Delivery<N extends MessageName = MessageName> = N extends MessageName
  ? Envelope & { name: N; body: MessageBody<N> }
  : never;

/** The properties of a message besides its body. */
export interface Envelope {
  messageId: string;
  occurredAtMs: number;
  attempt: number;
  /** The client's request that caused the message, if there was one. */
  requestId?: string;
  traceparent?: string;
}

/**
 * Checks a body against its schema and writes it as JSON.
 * @throws PermanentError if it does not fit: a bug of the sender, found before sending
 */
export function encodeBody(name: MessageName, body: unknown): string {
  const parsed = parseBy(messages[name], body);
  if (!parsed.success) throw new PermanentError(`${name} does not fit its schema: ${issuesOf(parsed.error)}`);
  return JSON.stringify(parsed.data);
}

export function messageProperties(name: string, envelope: Envelope): Options.Publish {
  return {
    type: name,
    messageId: envelope.messageId,
    contentType: 'application/json',
    headers: {
      v: envelopeVersion,
      occurredAt: envelope.occurredAtMs,
      attempt: envelope.attempt,
      ...(envelope.requestId ? { requestId: envelope.requestId } : {}),
      ...(envelope.traceparent ? { traceparent: envelope.traceparent } : {}),
    },
  };
}

/** Reads what can be read of any message, however broken. Also used for dead letters. */
export function envelopeOf(message: ConsumeMessage): Envelope & { name: string } {
  const { properties, fields } = message;
  const headers = properties.headers ?? {};
  return {
    name: String(properties.type || fields.routingKey),
    messageId: String(properties.messageId ?? ''),
    // Limited to the range of a date and an int4: a dead letter with absurd headers must still fit into its table.
    occurredAtMs: Math.min(naturalOr(headers.occurredAt, 0), 8.64e15),
    attempt: Math.min(Math.max(1, naturalOr(headers.attempt, 1)), 1_000_000),
    ...originOf(headers),
  };
}

/**
 * @param expected the message names of this queue
 * @throws PermanentError if no retry could make it readable
 */
export function decodeMessage(message: ConsumeMessage, expected: readonly MessageName[]): Delivery {
  const envelope = envelopeOf(message);
  const name = expected.find((candidate) => candidate === envelope.name);
  if (!name) throw new PermanentError(`unknown message ${envelope.name}`);
  const version: unknown = message.properties.headers?.v;
  if (version !== envelopeVersion)
    throw new PermanentError(`${name} has version ${String(version)}, known is ${envelopeVersion}`);
  if (!envelope.messageId) throw new PermanentError(`${name} has no message id`);
  const parsed = parseBy(messages[name], parseJson(message.content));
  if (!parsed.success) throw new PermanentError(`${name} does not fit its schema: ${issuesOf(parsed.error)}`);
  return { ...envelope, name, body: parsed.data } as Delivery;
}

/** @throws PermanentError if it is no JSON */
export function parseJson(content: Buffer): unknown {
  try {
    return JSON.parse(content.toString('utf8')) as unknown;
  } catch (error) {
    throw new PermanentError('the body is not JSON', { cause: error });
  }
}

export function issuesOf(error: { issues: readonly { path: readonly PropertyKey[]; message: string }[] }): string {
  return error.issues
    .slice(0, 5)
    .map((issue) => `${issue.path.map(String).join('.')}: ${issue.message}`)
    .join('; ');
}

/** The request that a message or a request between services comes from, and its step of the trace. */
export const originOf = ({ requestId, traceparent }: Record<string, unknown> = {}): {
  requestId?: string;
  traceparent?: string;
} => ({
  ...(typeof requestId === 'string' && requestIdPattern.test(requestId) ? { requestId } : {}),
  ...(typeof traceparent === 'string' ? { traceparent } : {}),
});

const naturalOr = (value: unknown, fallback: number): number =>
  Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : fallback;

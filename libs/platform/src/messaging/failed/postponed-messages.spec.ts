import { describe, expect, it } from '@jest/globals';
import { retryDelaysMs } from '@floodgate/contracts';
import type { ConsumeMessage } from 'amqplib';
import { BusyError } from '../../errors.js';
import { decodeMessage, messageProperties } from '../message-codec.js';
import { postponed, type Unhandled } from './postponed-messages.js';

function unhandled(epoch: number, { attempt = 1, waitedMs = 0 } = {}): Unhandled {
  const properties = messageProperties('lane.loaded', { messageId: `m-${epoch}`, occurredAtMs: epoch, attempt });
  if (waitedMs > 0) (properties.headers as Record<string, unknown>)['postponedAt'] = Date.now() - waitedMs;
  const content = Buffer.from(JSON.stringify({ saleId: 'sale1', lane: 0, epoch }));
  const message = { content, properties, fields: {} } as ConsumeMessage;
  return { message, delivery: decodeMessage(message, ['lane.loaded']) };
}

/** Joins messages by adding their epochs, and reads the result as a consumer would. */
const again = (...messages: Unhandled[]) =>
  postponed(messages, new BusyError('locked'), { retryDelays: retryDelaysMs }, (one, other) =>
    'epoch' in one && 'epoch' in other ? { ...one, epoch: one.epoch + other.epoch } : null,
  ).map(({ delayMs, ...message }) => ({
    delayMs,
    ...decodeMessage({ ...message, fields: {} } as ConsumeMessage, ['lane.loaded']),
  }));

describe('postponed messages', () => {
  it('are joined, except those that have failed before, which keep their id and their attempt', () => {
    expect(again(unhandled(2), unhandled(4, { attempt: 8 }), unhandled(1))).toMatchObject([
      { body: { epoch: 3 }, attempt: 1, occurredAtMs: 1 },
      { body: { epoch: 4 }, attempt: 8, messageId: 'm-4' },
    ]);
  });

  it('wait at most half as long as they have waited', () => {
    const waited = [0, 30_000, 150_000].map((waitedMs) => unhandled(1, { waitedMs }));
    expect(again(...waited).map(({ delayMs }) => delayMs)).toEqual([1_000, 10_000, 60_000]);
  });
});

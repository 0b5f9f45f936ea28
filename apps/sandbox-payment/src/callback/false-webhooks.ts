import { randomUUID } from 'node:crypto';
import type { Misbehaviour } from '../misbehaviour/misbehaviour.js';
import type { StoredWebhook } from './webhook.js';

/** Kinds of false webhooks that the provider can send before the true one, as simulated faults. The shop must ignore all of them. */
const falseWebhooks = ['wrongAmount', 'unknownType', 'staleTimestamp', 'forgedSignature'] as const;
export type FalseWebhook = (typeof falseWebhooks)[number];

/** How old the signature of a stale notice is. Receivers must refuse signatures older than 300 s. */
const staleMs = 600_000;

export const drawFalseWebhooks = (misbehaviour: Misbehaviour): FalseWebhook[] =>
  falseWebhooks.filter((kind) => misbehaviour.happens(kind));

/** A false webhook, made from the body of the true one: its body, and how it is signed. */
export function falseWebhook(
  kind: FalseWebhook,
  trueBody: string,
  nowMs: number,
): { body: string; atMs: number; isForged: boolean } {
  const webhook = JSON.parse(trueBody) as StoredWebhook;
  const changed = (changes: Partial<StoredWebhook>, isForged = false) => {
    const body = JSON.stringify({ ...webhook, id: `ev-${randomUUID()}`, ...changes });
    return { body, atMs: nowMs, isForged };
  };
  switch (kind) {
    case 'wrongAmount':
      return changed({ amount: { ...webhook.amount, amount: webhook.amount.amount + 1 } });
    case 'unknownType':
      return changed({ type: 'payment.dreamt' });
    case 'staleTimestamp':
      return { body: trueBody, atMs: nowMs - staleMs, isForged: false };
    case 'forgedSignature':
      // Reports the opposite result, so that a receiver that accepts the webhook ends in a wrong state.
      return changed({ type: webhook.type === 'payment.captured' ? 'payment.declined' : 'payment.captured' }, true);
  }
}

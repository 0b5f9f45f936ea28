import { randomUUID } from 'node:crypto';
import type { Misbehaviour } from '../misbehaviour/misbehaviour.js';
import type { StoredNotice } from './notice.js';

/** Kinds of false notices that the provider can send before the true one, as simulated faults. The shop must ignore all of them. */
const falseNotices = ['wrongAmount', 'unknownType', 'staleTimestamp', 'forgedSignature'] as const;
export type FalseNotice = (typeof falseNotices)[number];

/** How old the signature of a stale notice is. Receivers must refuse signatures older than 300 s. */
const staleMs = 600_000;

export const drawFalseNotices = (misbehaviour: Misbehaviour): FalseNotice[] =>
  falseNotices.filter((kind) => misbehaviour.happens(kind));

/** A false notice, made from the body of the true one: its body, and how it is signed. */
export function falseNotice(
  kind: FalseNotice,
  trueBody: string,
  nowMs: number,
): { body: string; atMs: number; isForged: boolean } {
  const notice = JSON.parse(trueBody) as StoredNotice;
  const changed = (changes: Partial<StoredNotice>, isForged = false) => {
    const body = JSON.stringify({ ...notice, id: `ev-${randomUUID()}`, ...changes });
    return { body, atMs: nowMs, isForged };
  };
  switch (kind) {
    case 'wrongAmount':
      return changed({ amount: { ...notice.amount, amount: notice.amount.amount + 1 } });
    case 'unknownType':
      return changed({ type: 'payment.dreamt' });
    case 'staleTimestamp':
      return { body: trueBody, atMs: nowMs - staleMs, isForged: false };
    case 'forgedSignature':
      // Reports the opposite result, so that a receiver that accepts the notice ends in a wrong state.
      return changed({ type: notice.type === 'payment.captured' ? 'payment.declined' : 'payment.captured' }, true);
  }
}

import { waitlistAfterCloseMs } from '@floodgate/contracts';
import type { Sale } from '../sale.js';

/**
 * The default end of a session's waitlist, which makes its wins due when the session that takes its leftovers opens. Unpaid units then
 * arrive in time to be sold there. Even so, the last buyer before the close gets the checkout window. Undefined if no win lasts that long.
 */
function handOverAtMs(source: Sale, taker: Sale): number | undefined {
  const { closesAtMs, winnersWindowSeconds, paymentWindowSeconds } = source;
  if (!winnersWindowSeconds || source.collectByMs !== null || taker.leftoversFrom !== source.id) return undefined;
  if (taker.opensAtMs >= closesAtMs + waitlistAfterCloseMs + winnersWindowSeconds * 1_000) return undefined;
  return Math.max(taker.opensAtMs, closesAtMs + paymentWindowSeconds * 1_000);
}

/** Gives the sessions of a new activity their default end, unless they have one of their own. */
export const withHandOvers = (sessions: readonly Sale[]): Sale[] =>
  sessions.map((source) => {
    const taker = sessions.find(({ leftoversFrom }) => leftoversFrom === source.id);
    return { ...source, waitlistEndsAtMs: source.waitlistEndsAtMs ?? (taker && handOverAtMs(source, taker)) };
  });

/** The sessions whose default end depends on this change of another one. */
export const sourcesAffected = (before: Sale, after: Sale): string[] =>
  before.opensAtMs === after.opensAtMs && before.leftoversFrom === after.leftoversFrom
    ? []
    : [...new Set([before.leftoversFrom, after.leftoversFrom])].filter((id) => id !== undefined);

/** The new end of a source whose taker has changed. Null if it stays, because the merchant has chosen it or the source has closed. */
export function movedHandOver(source: Sale, before: Sale, after: Sale, nowMs: number): Partial<Sale> | null {
  const isDefault = source.waitlistEndsAtMs === handOverAtMs(source, before);
  const isOver = source.closesAtMs <= nowMs || source.state === 'ENDED' || source.state === 'WITHDRAWN';
  const waitlistEndsAtMs = handOverAtMs(source, after);
  return isDefault && !isOver && waitlistEndsAtMs !== source.waitlistEndsAtMs ? { waitlistEndsAtMs } : null;
}

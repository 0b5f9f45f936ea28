import type { SaleSummary } from '@floodgate/client';
import { isOpen, isOver, phaseOf } from '../sale-phase.js';

/** Where a buyer can go from a session that has nothing left to sell. */
export interface NextSession {
  session: SaleSummary;
  /** Whether a page should go there by itself, instead of only offering a link. */
  isDue: boolean;
}

/**
 * Null while the shown session can still sell, or if no other will.
 * @param sessions in the order of their openings
 */
export function nextSession(sessions: readonly SaleSummary[], shown: SaleSummary): NextSession | null {
  if (!isOver(shown) && phaseOf(shown) !== 'sold-out') return null;
  const others = sessions.filter((one) => one.id !== shown.id && !isOver(one));
  const withStock = others.find((one) => phaseOf(one) === 'open');
  const session = withStock ?? others.find((one) => isOver(shown) || !isOpen(one));
  if (!session) return null;
  // Buyers need to read that a session was cancelled, and may be waiting for its next wave.
  return { session, isDue: isOver(shown) ? shown.state !== 'WITHDRAWN' : !!withStock && !shown.nextUnitsAt };
}

/** The session that an activity's link leads to. The gateway chooses it, but it may have closed since the response. */
export function linkedSessionId(sessions: readonly SaleSummary[]): string | undefined {
  const linkedId = sessions[0]?.linkedSaleId;
  const linked = sessions.find(({ id }) => id === linkedId);
  return (linked && isOver(linked) && nextSession(sessions, linked)?.session.id) || linkedId;
}

/** Leaves out all sessions of an activity but the one that its link leads to. */
export function withCurrentSessions(sales: readonly SaleSummary[]): SaleSummary[] {
  const activityIds = new Set(sales.flatMap(({ activityId }) => activityId ?? []));
  const linked = new Set(
    [...activityIds].map((id) => linkedSessionId(sales.filter(({ activityId }) => activityId === id))),
  );
  return sales.filter(({ id, activityId }) => activityId === undefined || linked.has(id));
}

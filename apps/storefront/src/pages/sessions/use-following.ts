import { lookAgainMsOf, type Client, type SaleSummary } from '@floodgate/client';
import { useEffect, useMemo } from 'preact/hooks';
import { nextSession } from './next-session.js';
import { mayLeave } from './session-hold.js';

const askAgainMs = 1_000;
/** Each page that moves loads its buyer's orders, so a crowd moves at the gateway's pace, within this time. The link appears at once. */
const spreadMaxMs = 10_000;

/**
 * Moves on when the shown session is over and its buyer has finished with it. A buyer who opens a session that is already over wants to
 * see that one, and stays. A hidden page waits until it is shown.
 * @returns the session to offer meanwhile
 */
export function useFollowing(
  client: Client,
  sessions: readonly SaleSummary[],
  saleId: string,
  moveTo: (saleId: string) => void,
): SaleSummary | undefined {
  const visit = useMemo<{ shown?: SaleSummary; isFollowing?: boolean }>(() => ({}), [saleId]);
  // The list drops a session a day after its end, which a sleeping device may have missed.
  const shown =
    sessions.find(({ id }) => id === saleId) ?? (visit.shown && { ...visit.shown, state: 'ENDED' as const });
  const next = shown && nextSession(sessions, shown);
  if (shown) Object.assign(visit, { shown, isFollowing: visit.isFollowing || !next?.isDue });
  const dueId = visit.isFollowing && next?.isDue ? next.session.id : null;
  useEffect(() => {
    if (dueId === null) return;
    const move = (): void => {
      timer = setTimeout(move, askAgainMs);
      if (mayLeave(saleId) && !document.hidden) moveTo(dueId);
    };
    let timer = setTimeout(move, Math.min(lookAgainMsOf(client, saleId), spreadMaxMs) * Math.random());
    return () => clearTimeout(timer);
  }, [saleId, dueId]);
  return next?.session;
}

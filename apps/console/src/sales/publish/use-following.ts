import type { Schemas } from '@floodgate/client';
import { useEffect } from 'preact/hooks';
import { call } from '../../frame/api.js';
import { may } from '../../frame/may.js';
import type { Me } from '../../frame/page.js';
import { actionsDone } from '../../parts/use-query.js';

type Sale = Schemas['Sale'];

/** A large sale is asked for less often: with 5,000 items, every 55 seconds. */
const waitMsOf = ({ items }: Sale): number => 5_000 + 10 * items.length;

/** What other people and the clock change. */
const statusOf = ({ state, proposal, armError }: Sale): string =>
  JSON.stringify([state, proposal?.proposedAt, armError]);

/** Loads the page again when a sale is approved, rejected, opens or ends, or when its proposed change is decided. */
export function useFollowing(sale: Sale | null, me: Me): void {
  const isFollowed = sale !== null && changesByItself(sale) && !isUnderReview(sale, me);
  useEffect(() => {
    if (!isFollowed) return;
    const stop = new AbortController();
    const look = async (): Promise<void> => {
      const isVisible = document.visibilityState === 'visible';
      const response = isVisible && (await call('getAdminSale', { path: { id: sale.id } }, { signal: stop.signal }));
      if (stop.signal.aborted) return;
      if (response && response.ok && statusOf(response.value) !== statusOf(sale)) actionsDone.value++;
      timer = setTimeout(() => void look(), waitMsOf(sale));
    };
    let timer = setTimeout(() => void look(), waitMsOf(sale));
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [sale, isFollowed]);
}

const changesByItself = ({ state }: Sale): boolean =>
  ['SUBMITTED', 'APPROVED', 'ARMED', 'OPEN', 'PAUSED'].includes(state);

/** People decide about what they have read, so the page must not replace it under their eyes. */
function isUnderReview(sale: Sale, me: Me): boolean {
  const author = sale.state === 'SUBMITTED' ? sale.submittedBy : sale.proposal?.proposedBy;
  if (author === undefined) return false;
  return may(me, 'publishSale', sale) || (may(me, 'approveSale', sale) && author !== me.accountId);
}

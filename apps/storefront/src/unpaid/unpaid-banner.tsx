import { getUnpaidReservations, type Client, type SaleView, type UnpaidReservations } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useUnpaidTexts } from './unpaid-texts.js';

interface Props {
  client: Client;
  saleId: string;
  limit: number;
  view: SaleView;
  /** Called with whether the buyer can reserve nothing now. */
  onBarred: (isBarred: boolean) => void;
}

type Counts = Pick<UnpaidReservations, 'open' | 'abandoned' | 'left'>;

/** Warns before the last reservation that the buyer can leave unpaid, and says why there are no more. */
export function UnpaidBanner(props: Props): JSX.Element | null {
  const t = useUnpaidTexts();
  const counts = useCounts(props);
  const isBarred = counts !== null && counts.left <= 0;
  useEffect(() => {
    props.onBarred(isBarred);
    return () => props.onBarred(false);
  }, [isBarred]);
  if (!counts || counts.left > 1 || props.view.phase === 'ended') return null;
  const { open, abandoned, left } = counts;
  const finishFirst = props.view.sale?.payment === 'at-pickup' ? t.collectFirst : t.payFirst;
  const withOpen = left === 1 ? t.oneMore : finishFirst;
  const withoutOpen = left === 1 ? t.lastOne : t.barred(abandoned);
  return (
    <p class="notice unpaid" role="status">
      {open > 0 ? withOpen : withoutOpen}
    </p>
  );
}

/**
 * Only the platform knows which reservations count. It is asked only if the buyer may be near the limit, so most buyers
 * cost no request.
 */
function useCounts({ client, saleId, limit, view }: Props): Counts | null {
  const [counts, setCounts] = useState<Counts | null>(null);
  // In a sale with pickup, a PAID order may be a free one that waits to be collected.
  const states = ['ORDERED', 'RELEASED', ...(view.sale?.payment === 'at-pickup' ? ['PAID'] : [])];
  const unpaid = view.reservations.filter(({ state }) => states.includes(state));
  const isRefused = view.refusal?.code === 'LIMIT_REACHED' && view.refusal.unpaidReservations === true;
  const isNear = isRefused || unpaid.length >= Math.max(1, limit - 1);
  useEffect(() => {
    if (!isNear) return undefined;
    let isCurrent = true;
    const load = async (): Promise<void> => {
      const response = await getUnpaidReservations(client, saleId);
      if (isCurrent) setCounts(response.ok ? response.value : null);
    };
    // The buyer may come back from asking the shop for a reset.
    const onReturn = (): void => void (document.hidden || load());
    void load();
    document.addEventListener('visibilitychange', onReturn);
    return () => {
      isCurrent = false;
      document.removeEventListener('visibilitychange', onReturn);
    };
  }, [isNear, isRefused, unpaid.map(({ id, state }) => id + state).join()]);
  return isNear ? counts : { open: 0, abandoned: 0, left: limit - unpaid.length };
}

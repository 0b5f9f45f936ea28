import type { PurchaseView } from '@floodgate/client';
import type { JSX } from 'preact';
import { useUnpaidTexts } from './unpaid-texts.js';

/** Warns before the last reservation that the buyer can leave unpaid, and says why there are no more. */
export function UnpaidBanner({ view }: { view: PurchaseView }): JSX.Element | null {
  const t = useUnpaidTexts();
  const counts = view.state.unpaid;
  if (!counts || counts.left > 1 || view.phase === 'ended') return null;
  const { open, abandoned, left } = counts;
  const finishFirst = view.sale?.payment === 'at-pickup' ? t.collectFirst : t.payFirst;
  const withOpen = left === 1 ? t.oneMore : finishFirst;
  const withoutOpen = left === 1 ? t.lastOne : t.barred(abandoned);
  return (
    <p class="notice unpaid" role="status">
      {open > 0 ? withOpen : withoutOpen}
    </p>
  );
}

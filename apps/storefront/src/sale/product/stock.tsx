import { offerFor, returningUnits, type PurchaseView, type Sale, type SaleItem } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { awaitsResult } from '../choice.js';

/** If so few units are left, their number is highlighted. */
const fewUnits = 5;
/** Below this share of the units, the bar changes from green to amber. */
const lowShare = 0.5;
/** The bar of a few units is at most a quarter full, however few there were at first. */
const fewUnitsScale = 4 * fewUnits;

export const showsCounts = (sale: Sale | null): boolean => sale?.shop?.stockCounts !== 'hidden';

/** What is left. It has a row in every state, so that the options do not move under the buyer's finger. */
export function Stock({ item, view }: { item: SaleItem | undefined; view: PurchaseView }): JSX.Element {
  const { t } = useWords();
  if (!item || item.pulled) return <p class="stock">{t.unavailable}</p>;
  const { remaining, quota, nextUnitsAt } = item;
  const unpaid = returningUnits(item);
  const awaitsLeftovers = remaining === 0 && !item.soldOut;
  if (awaitsResult(view) || awaitsLeftovers) return <p class="stock" />;
  const hasCounts = showsCounts(view.sale);
  // A refusal may know better than the last poll.
  if (remaining === 0 || offerFor(view, [item]) === 'sold-out')
    return <p class="stock">{hasCounts && unpaid ? t.unpaid(unpaid) : t.soldOut}</p>;
  // Units of an item that the buyer is still waiting for are not for this entry, so their number would only mislead.
  const isWaitedFor = view.phase !== 'upcoming' && view.wanted?.some(({ itemId }) => itemId === item.id);
  if (!hasCounts || isWaitedFor) return <p class="stock" />;
  // An item is only running out once some have sold and no more are planned.
  if (view.phase === 'upcoming' || remaining >= quota || nextUnitsAt)
    return <p class="stock">{t.available(remaining)}</p>;
  const isFew = remaining <= fewUnits;
  const claimed = Math.floor((100 * (quota - remaining)) / quota);
  const isFilling = t.stockBar === 'claimed';
  if (isFilling && claimed === 0) return <p class="stock">{t.available(remaining)}</p>;
  const share = remaining / Math.max(isFew ? fewUnitsScale : 1, quota);
  return (
    <p class={`stock ${isFew ? 'few' : share < lowShare ? 'low' : ''} ${t.stockBar}`}>
      <span class="bar" aria-hidden="true">
        <span style={{ width: `${isFilling ? claimed : Math.ceil(100 * share)}%` }} />
      </span>
      {isFew ? t.fewLeft(remaining) : isFilling ? t.claimed(claimed) : t.left(remaining)}
    </p>
  );
}

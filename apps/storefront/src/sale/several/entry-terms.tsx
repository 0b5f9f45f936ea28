import type { SaleItem } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useSecondScript } from '../../scripts/scripts.js';
import { essentialsOf } from '../request/essentials.js';
import { sidePurchase } from '../request/side-purchase.js';
import type { Purchase } from '../request/use-purchase.js';
import { useEntryTermsTexts } from './entry-terms-texts.js';

/** Whether an item of a waiting cart is essential. Guests see the default, and can change it once they've joined. */
export function EssentialBox({ item, purchase }: { item: SaleItem; purchase: Purchase }): JSX.Element | null {
  const t = useEntryTermsTexts();
  const [sending, setSending] = useState<boolean | null>(null);
  const essentials = shownEssentials(purchase);
  if (!essentials) return null;
  const change = async (isEssential: boolean): Promise<void> => {
    setSending(isEssential);
    await purchase.setEssentials(isEssential ? [...essentials, item.id] : essentials.filter((id) => id !== item.id));
    setSending(null);
  };
  return (
    <label class="essential">
      <input
        type="checkbox"
        aria-label={`${t.essential}: ${item.title}`}
        checked={sending ?? essentials.includes(item.id)}
        disabled={!purchase.state.entry}
        onChange={({ currentTarget }) => void change(currentTarget.checked)}
      />
      {t.essential}
    </label>
  );
}

/** What happens if only some items are available, and when another order would cost the buyer a turn. */
export function EntryTerms({ purchase }: { purchase: Purchase }): JSX.Element {
  const t = useEntryTermsTexts();
  const { takesPart } = useSecondScript()!.useDetailTexts();
  const { view, state } = purchase;
  const essentials = shownEssentials(purchase);
  const isLastUnpaid = !!state.entry && state.unpaid?.left === 1;
  const canBuy = ({ id }: SaleItem): boolean => sidePurchase([{ itemId: id, quantity: 1 }], view) === 'beside';
  return (
    <>
      {essentials && <small>{essentials.length > 0 ? t.waitsForEssentials : takesPart}</small>}
      {isLastUnpaid && view.sale?.items.some(canBuy) && <small>{t.oneUnpaid}</small>}
    </>
  );
}

/** Null unless several items are waiting. */
function shownEssentials({ view, state: { request, entry } }: Purchase): string[] | null {
  if (!request || request.length < 2) return null;
  if (!entry) return essentialsOf(request, view);
  return entry.allowPartial ? (entry.essentialItemIds ?? []) : request.map(({ itemId }) => itemId);
}

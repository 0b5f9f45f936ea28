import { buyerState, type BuyerFacts, type SaleView } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import { forgetReturn, returnedOrder } from '../../checkout/returned-order.js';
import type { Presses, Purchase } from '../request/use-purchase.js';
import { selection, type PurchaseOptions } from '../request/use-reserving.js';
import { useBeforeLogout } from './use-before-logout.js';

/** Gives the client what only this page knows, and gets the buyer's state. */
export function useBuyerState(
  view: SaleView,
  presses: Presses,
  { saleId, logins, account }: PurchaseOptions,
): Purchase {
  const [shownItem, setShownItem] = useState<string>();
  // The clock would send a request if it were read before the sale's first responses.
  const nowMs = view.sale ? logins.client.clock.now() : 0;
  useEffect(() => void (account && forgetReturn()), [account]);
  const { of, ...attempt } = attemptOf(presses, shownItem);
  const state = buyerState(
    { ...view, isLoggedIn: account !== null },
    {
      ...attempt,
      nowMs,
      isBarred: presses.isBarred,
      returnedOrder: returnedOrder(saleId),
      beforeLogout: useBeforeLogout(view, !!account, nowMs),
    },
  );
  function acceptPrice(): void {
    if (state.name !== 'price-changed') return;
    const { items, total } = state.change;
    presses.buy(of ?? items[0]!.itemId, items, total);
  }
  return { ...presses, state, acceptPrice, setShownItem };
}

type Attempt = Required<Pick<BuyerFacts, 'choice' | 'refusal'>> & { of?: string };

/** What the buyer is trying to get: the items of a refused press, else the selected ones, else the variant that a product page shows. */
function attemptOf(presses: Presses, shownItem: string | undefined): Attempt {
  const { press, chosen, isAsked, refusalOf } = presses;
  const isShown = (itemId: string): boolean => (shownItem ?? itemId) === itemId;
  const one = (itemId: string): Attempt['choice'] => ({ items: [{ itemId, quantity: 1 }] });
  const refusal = press && press.of !== selection && refusalOf(press.of);
  if (refusal && press.items && (refusal.code === 'PRICE_CHANGED' || (!isAsked && isShown(press.of))))
    return { of: press.of, choice: { items: press.items }, refusal };
  // A change of the request can be refused for its price, while the entry keeps the earlier items.
  if (press?.items && refusalOf(selection)?.code === 'PRICE_CHANGED')
    return { of: selection, choice: { items: press.items }, refusal: refusalOf(selection) };
  if (chosen.length > 0) return { of: selection, choice: { items: chosen, isAsked }, refusal: refusalOf(selection) };
  return { choice: shownItem ? one(shownItem) : null, refusal: null };
}

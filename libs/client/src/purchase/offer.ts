import { allowanceOf } from '../buyer/allowance.js';
import type { SaleView } from '../session/sale-view.js';
import type { SaleItem } from '../types.js';
import { refusedAsGone } from './last-attempt.js';
import type { Items, PurchaseState } from './types.js';

/** What a click on a product's button does, or why there is nothing to click. */
export type Offer =
  | ('reserve' | 'request' | 'join-waitlist' | 'change-request' | 'log-in' | 'choose-another')
  | ('sending' | 'requested' | 'price-changed' | 'limit-reached' | 'sold-out' | 'closed');

type Known = SaleView & { state: Pick<PurchaseState, 'name' | 'request' | 'attempt' | 'account' | 'unpaid'> };

/**
 * The button for some of a sale's items, on a page that has several or lets the buyer order again. Wire it to `buy`.
 * @param addsToRequest whether a click adds the items to a waiting request, instead of replacing it
 */
export function offerFor(view: Known, items: readonly SaleItem[], addsToRequest = false): Offer {
  const { sale, phase, busy, canReserve } = view;
  const { name, request, attempt, account, unpaid } = view.state;
  if (!sale || (phase === 'ended' && !canReserve) || name === 'raffle') return 'closed';
  const areIn = (list: Items | null | undefined): boolean =>
    items.every(({ id }) => list?.some(({ itemId }) => itemId === id));
  if (items.some(({ pulled }) => pulled) && !areIn(request)) return 'closed';
  const isGone = items.some(({ id, soldOut }) => soldOut || id === refusedAsGone(sale, attempt?.refusal));
  if (items.some((item) => allowanceOf(view, item) === 0)) return isGone ? 'sold-out' : 'limit-reached';
  if (unpaid && unpaid.left <= 0) return 'limit-reached';
  if (busy === 'reserving' && areIn(attempt?.items)) return 'sending';
  if (areIn(request)) {
    if (name === 'price-changed') return name;
    if (addsToRequest) return 'requested';
    if (!account) return 'log-in';
    return isGone && phase === 'open' && name !== 'will-reserve' ? 'choose-another' : 'requested';
  }
  if (request && !addsToRequest) return 'change-request';
  if (sale.firstCome && (isGone || !canReserve)) return isGone && phase !== 'upcoming' ? 'sold-out' : 'closed';
  // A buyer who only lacks a login may be on that waitlist already.
  if (isGone) return name === 'login-expired' ? 'sold-out' : 'join-waitlist';
  const isContested = ({ id, remaining }: SaleItem): boolean =>
    !!sale.queue?.items.some(({ itemId, waiting }) => itemId === id && waiting >= remaining);
  return canReserve === 'now' && !items.some(isContested) ? 'reserve' : 'request';
}

import type { PurchaseState, ReservationItem, SaleItem } from '@floodgate/client';
import { laterIn, withinLimit, withoutProductOf } from '../choice.js';
import type { Purchase } from './use-purchase.js';

/** The items that are ordered together: the request, or else the selection. */
export const cartOf = ({ request, selection }: PurchaseState): readonly ReservationItem[] => request ?? selection;

/** Whether the cart of a sale with several products has a button that orders it. That is then the page's one main action. */
export const cartLeads = ({ view, state }: Purchase): boolean => !view.wanted && cartOf(state).length > 0;

/** Whether the last attempt was about the cart, rather than about one product's button. */
export function isCartAttempt({ attempt, request, selection }: PurchaseState): boolean {
  return !!attempt && !attempt.orderId && (!!request || attempt.items === selection);
}

/** A change of the cart that has not been made yet. */
export interface CartChange {
  /** The items that it would take out of the cart, although the buyer didn't ask for that. */
  dropped: SaleItem[];
  isOverLimit: boolean;
  apply: () => void;
}

/** Sets an item's quantity in the cart. If the buyer has to wait for the item, the cart becomes a request. */
export function cartChange(purchase: Purchase, itemId: string, quantity: number): CartChange {
  const { session, view, state } = purchase;
  const others = cartOf(state).filter((one) => one.itemId !== itemId);
  const isGone = view.sale!.items.some(({ id, soldOut }) => id === itemId && soldOut);
  // Only a button joins the queue, not a change of quantity.
  const isResized = cartOf(state).some((one) => one.itemId === itemId && one.quantity !== quantity);
  const waits = !isResized && (isGone || !!laterIn(view));
  const isQueued = !!state.request || !!laterIn(view);
  // For another size of a requested product, the button itself says "Change to…".
  const meant = waits && isQueued && quantity > 0 ? withoutProductOf(itemId, others, view.sale!) : others;
  // Joining the waitlist for one item must not order others that are merely selected.
  const wanted = [...(waits && !isQueued ? [] : meant), { itemId, quantity }];
  const items = quantity === 0 ? others : withinLimit(wanted, view);
  return {
    dropped: itemsIn(
      meant.filter((one) => !items.includes(one)),
      purchase,
    ),
    isOverLimit: quantity > 0 && items.length < wanted.length,
    apply() {
      if (items.length === 0) clearCart(purchase);
      else if (waits || state.request) void session.buy(items, { defersLogin: true });
      else session.choose(items);
    },
  };
}

/** Buys an item instead of everything that the buyer is waiting for. With a single item there, "Change to…" says enough. */
export function entryReplacement(purchase: Purchase, item: ReservationItem): CartChange {
  const entry = cartOf(purchase.state);
  return {
    dropped: entry.length > 1 ? itemsIn(entry, purchase) : [],
    isOverLimit: true,
    apply: () => void purchase.session.buy([item]),
  };
}

const itemsIn = (lines: readonly ReservationItem[], { view }: Purchase): SaleItem[] =>
  view.sale!.items.filter(({ id }) => lines.some(({ itemId }) => itemId === id));

export function clearCart({ session, state }: Purchase): void {
  if (state.request) void session.leaveQueue();
  else session.choose([]);
}

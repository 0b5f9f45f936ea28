import type { PurchaseState, ReservationItem } from '@floodgate/client';
import { laterIn, withinLimit, withoutProductOf } from '../choice.js';
import type { Purchase } from './use-purchase.js';

/** The items that are ordered together: the request, or else the selection. */
export const cartOf = ({ request, selection }: PurchaseState): readonly ReservationItem[] => request ?? selection;

/** Whether the last attempt was about the cart, rather than about one product's button. */
export function isCartAttempt({ attempt, request, selection }: PurchaseState): boolean {
  return !!attempt && !attempt.orderId && (!!request || attempt.items === selection);
}

/** Sets an item's quantity in the cart. If the buyer has to wait for the item, the cart becomes a request. */
export function setInCart(purchase: Purchase, itemId: string, quantity: number): void {
  const { session, view, state } = purchase;
  const others = cartOf(state).filter((one) => one.itemId !== itemId);
  const isGone = view.sale!.items.some(({ id, soldOut }) => id === itemId && soldOut);
  // Only a button joins the queue, not a change of quantity.
  const isResized = cartOf(state).some((one) => one.itemId === itemId && one.quantity !== quantity);
  const waits = !isResized && (isGone || !!laterIn(view));
  // Joining the waitlist for one item must not order others that are merely selected.
  const kept = !waits ? others : state.request || laterIn(view) ? withoutProductOf(itemId, others, view.sale!) : [];
  const items = quantity === 0 ? others : withinLimit([...kept, { itemId, quantity }], view);
  if (items.length === 0) clearCart(purchase);
  else if (waits || state.request) void session.buy(items, { defersLogin: true });
  else session.choose(items);
}

export function clearCart({ session, state }: Purchase): void {
  if (state.request) void session.leaveQueue();
  else session.choose([]);
}

import type { Refusal } from '../http/refusal.js';
import { isPending } from '../queue/queue-entry.js';
import { totalOf } from '../reserve/total.js';
import { hasWaitlist, isRaffle, nextUnitsAt, returningUnits, type SaleView } from '../session/sale-view.js';
import type { Money, MyReservation, QueueEntry, ReservationItem, Sale, SaleItem } from '../types.js';
import type { Place } from '../queue/place.js';
import { allowanceOf } from './allowance.js';

/** What only the page knows about its buyer. Leave out what your page does not have. */
export interface BuyerFacts {
  /** The platform's time: `client.clock.now()`. */
  nowMs: number;
  /** Default: `view.wanted`, as a request. */
  choice?: BuyerChoice | null;
  /** Why the last attempt to get the chosen items has failed. Default: `view.refusal`. */
  refusal?: Refusal | null;
  /** Whether the limit of unpaid reservations allows no further one. */
  isBarred?: boolean;
  /** The number of the order for which a payment provider has sent the buyer to this page. */
  returnedOrder?: string | null;
  /** What the buyer had when the login ended. */
  beforeLogout?: 'reservation' | 'request' | null;
}

/** The items that a buyer has selected. They are reserved together. */
export interface BuyerChoice {
  items: readonly ReservationItem[];
  /** Whether it is a request: the buyer has asked the page to reserve the items at the turn. */
  isAsked?: boolean;
  /** The total that the page showed when the buyer asked. The order costs no more. */
  maxTotal?: Money | null | undefined;
}

/** An order of these items costs `total`, but the buyer has accepted only `maxTotal`. */
export interface PriceChange {
  items: readonly ReservationItem[];
  total: Money;
  maxTotal: Money;
}

type Situation =
  /** `error` is why the sale has not loaded. `SALE_NOT_FOUND` and a blocked origin are final; anything else is being retried. */
  | { name: 'loading'; error?: Refusal | null }
  | { name: 'raffle' | 'upcoming' | 'open' | 'paused' }
  | { name: 'limit-reached' | 'sold-out' | 'lost' | 'ended' | 'withdrawn' }
  | { name: 'login-needed' | 'will-reserve' }
  | { name: 'size-gone'; item: SaleItem; isKept: boolean }
  | { name: 'price-changed'; change: PriceChange }
  | { name: 'refused'; refusal: Refusal }
  | { name: 'reserving' | 'to-pay' | 'confirming' | 'to-collect' | 'paid' | 'released'; reservation: MyReservation }
  | { name: 'returned'; orderNumber: string }
  | { name: 'login-expired'; had: 'reservation' | 'request' };

export type BuyerAction =
  | 'reserve'
  | 'request'
  | 'log-in'
  | 'choose-another'
  | 'accept-price'
  | 'join-waitlist'
  | 'pay';

/** Where a buyer stands in a sale. `docs/build/client.md` explains each name. */
export type BuyerState<Action = BuyerAction> = Situation & {
  /** The one thing that the buyer should do next. Null: nothing. */
  action: Action | null;
  /** The position in the queue, while the buyer is waiting in it. */
  place: Place | null;
  /** The request that the server keeps, while it is waiting. */
  entry?: QueueEntry;
  sale: Sale | null;
  /** The selected items. */
  chosen: readonly SaleItem[];
};

type Known = Omit<SaleView, 'refusedItems'> &
  Omit<BuyerFacts, 'refusal'> & { sale: Sale; refusedItems?: readonly ReservationItem[] };

/** After this time, the end of a reservation is no news to its buyer. */
const newsMs = 10 * 60_000;

/** The buyer's one state in a sale. What the buyer must do comes first, then what the buyer waits for or has, and last the sale's phase. */
export function buyerState(view: SaleView, facts: BuyerFacts): BuyerState {
  const { sale, wanted, entry } = view;
  if (!sale || view.phase === 'loading')
    return { name: 'loading', error: view.outdated, action: null, place: null, sale, chosen: [] };
  const known: Known = { ...view, choice: wanted && { items: wanted, isAsked: true }, ...facts, sale };
  // A refusal that the page has passed in is about the page's own choice.
  if (known.refusal !== view.refusal) delete known.refusedItems;
  const situation =
    ofGuest(known) ?? ofPrice(known) ?? ofOpenOrder(known) ?? ofRequest(known) ?? ofPurchase(known) ?? ofSale(known);
  const chosen = (known.choice?.items ?? []).flatMap(({ itemId }) => sale.items.find(({ id }) => id === itemId) ?? []);
  return {
    ...situation,
    action: actionIn(situation, known),
    place: placeIn(situation, known),
    sale,
    chosen,
    ...(isPending(entry) && { entry }),
  };
}

/** A guest's view has no reservations, so the page must say where they are. */
function ofGuest(known: Known): Situation | null {
  const { isLoggedIn, returnedOrder, beforeLogout, phase, refusal, outdated, toPay, wanted } = known;
  // The page may keep supplying a token that the gateway no longer accepts.
  const isRefused = refusal?.code === 'UNAUTHENTICATED' || outdated?.code === 'UNAUTHENTICATED';
  if (isLoggedIn && isRefused && (toPay || wanted))
    return { name: 'login-expired', had: toPay ? 'reservation' : 'request' };
  if (isLoggedIn) return null;
  if (returnedOrder) return { name: 'returned', orderNumber: returnedOrder };
  if (!beforeLogout || (beforeLogout === 'request' && phase === 'ended' && !known.sale.queue?.waitlistUntil))
    return null;
  return { name: 'login-expired', had: beforeLogout };
}

/** The gateway, the page or the order service may be the first to notice a higher price. */
function ofPrice(known: Known): Situation | null {
  const { sale, choice, refusal, reservations, busy, phase, entry } = known;
  if (busy === 'reserving' || (phase === 'ended' && !known.canReserve)) return null;
  const name = 'price-changed';
  const { items = [], maxTotal } = choice ?? {};
  if (refusal?.code === 'PRICE_CHANGED')
    return { name, change: { items: known.refusedItems ?? items, total: refusal.total, maxTotal: refusal.maxTotal } };
  if (isPending(entry) && entry.skipReason === name)
    return { name, change: { items: known.wanted ?? items, total: entry.total, maxTotal: entry.maxTotal } };
  const total = totalOf(sale, items);
  if (total && maxTotal && total.amount > maxTotal.amount) return { name, change: { items, total, maxTotal } };
  const [newest] = reservations;
  if (!newest?.priceChanged || choice?.isAsked || refusal || !isNews(newest, known)) return null;
  return { name, change: { items: newest.items, ...newest.priceChanged } };
}

function ofOpenOrder({ toPay, reservations }: Known): Situation | null {
  if (toPay) return { name: 'to-pay', reservation: toPay };
  const reservation = reservations.find(({ state, payment }) => state === 'QUEUED' || payment === 'confirming');
  return reservation ? { name: reservation.state === 'QUEUED' ? 'reserving' : 'confirming', reservation } : null;
}

/** What the buyer has asked for and waits for, or why that has failed. */
function ofRequest(known: Known): Situation | null {
  const { choice, refusal, phase, place, isLoggedIn, entry } = known;
  // A waitlist can outlast its sale.
  if (phase === 'ended' && !isPending(entry)) return null;
  // Until the page knows the entry's rank, the missing units may well have gone to this buyer.
  const mayHaveWon = entry?.state === 'ALLOCATED' || (isPending(entry) && place?.number === null);
  const item = mayHaveWon ? undefined : shortItem(known);
  if (choice?.isAsked) {
    if (!isLoggedIn) return { name: 'login-needed' };
    return item ? { name: 'size-gone', item, isKept: item.remaining === 0 } : { name: 'will-reserve' };
  }
  // Once the stock agrees with the refusal, the states that follow from the stock say more.
  const isInStock = refusal?.code === 'SOLD_OUT' && (item || phase === 'sold-out');
  return refusal && !isInStock ? { name: 'refused', refusal } : null;
}

function ofPurchase({ reservations }: Known): Situation | null {
  const reservation = reservations.find(({ state }) => state !== 'RELEASED');
  return reservation ? { name: reservation.state === 'ORDERED' ? 'to-collect' : 'paid', reservation } : null;
}

function ofSale(known: Known): Situation {
  const { sale, phase, reservations } = known;
  if (isRaffle(sale)) return { name: 'raffle' };
  if (phase === 'ended') return { name: sale.state === 'WITHDRAWN' ? 'withdrawn' : 'ended' };
  if (phase === 'upcoming' || phase === 'paused') return { name: phase };
  if (!mayBuyMore(known)) return { name: 'limit-reached' };
  if (phase === 'sold-out') return { name: mayReturn(known) ? 'sold-out' : 'lost' };
  const item = shortItem(known);
  if (item) return { name: 'size-gone', item, isKept: false };
  const [newest] = reservations;
  if (newest && newest.reason !== 'cancelled-by-buyer' && isNews(newest, known))
    return { name: 'released', reservation: newest };
  return { name: 'open' };
}

function actionIn(situation: Situation, { sale, phase, canReserve }: Known): BuyerAction | null {
  const press =
    (phase === 'upcoming' && !sale.firstCome) || canReserve === 'at-turn' ? 'request' : canReserve && 'reserve';
  switch (situation.name) {
    case 'to-pay':
      return sale.payment === 'shop' && !sale.shop?.checkoutUrl ? null : 'pay';
    case 'returned':
    case 'login-expired':
    case 'login-needed':
      return 'log-in';
    case 'price-changed':
      return press || hasWaitlist(sale) ? 'accept-price' : null;
    case 'size-gone':
      return phase === 'open' && sale.items.some(({ soldOut }) => !soldOut) ? 'choose-another' : null;
    case 'sold-out':
      return press ?? (hasWaitlist(sale) && !nextUnitsAt(sale) ? 'join-waitlist' : null);
    case 'refused':
      return situation.refusal.code === 'UNAUTHENTICATED' ? 'log-in' : press;
    case 'upcoming':
    case 'open':
    case 'paused':
    case 'released':
      return press;
    default:
      return null;
  }
}

function placeIn(situation: Situation, known: Known): Place | null {
  // A reservation uses up the entry. If another tab has made it, this one may not have seen that yet.
  const isServed = 'reservation' in situation && !known.choice?.isAsked;
  return isServed ? null : known.place;
}

/** The first selected item of which too few units are left. Units that return while the sale is sold out go to the buyers ahead. */
function shortItem({ sale, choice, phase }: Known): SaleItem | undefined {
  if (phase === 'upcoming') return undefined;
  for (const { itemId, quantity } of choice?.items ?? []) {
    const item = sale.items.find(({ id }) => id === itemId);
    if (item && phase === 'sold-out') return { ...item, remaining: 0, soldOut: true };
    if (item && item.remaining < quantity) return item;
  }
  return undefined;
}

const mayBuyMore = (known: Known): boolean =>
  !known.isBarred && known.sale.items.some((item) => allowanceOf(known, item) > 0);

const mayReturn = ({ sale, place }: Known): boolean =>
  !!place || nextUnitsAt(sale) !== null || sale.items.some(returningUnits);

const isNews = ({ updatedAt }: MyReservation, { nowMs }: Known): boolean => nowMs - Date.parse(updatedAt) < newsMs;

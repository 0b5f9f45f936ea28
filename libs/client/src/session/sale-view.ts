import type { Refusal } from '../http/refusal.js';
import type { Place } from '../queue/place.js';
import type { MyReservation, QueueEntry, ReservationItem, Sale, SaleItem, Schemas } from '../types.js';

/** Everything that a sale's page shows. Each change makes a new object. */
export interface SaleView {
  /** Null until the first response. While the gateway is calm, an open sale's units are about 2 s old. */
  readonly sale: Sale | null;
  /** It changes at the opening without a request. */
  readonly phase: SalePhase;
  /**
   * The buyer's reservations in this sale, newest first, each in the newest version seen. Those of other tabs are included. A reservation
   * that the platform has lost is shown as `RELEASED`.
   */
  readonly reservations: readonly MyReservation[];
  /** The reservation that the buyer has to pay next. Null if there is none, also while its payment is being confirmed. */
  readonly toPay: MyReservation | null;
  /** The platform's last list of these reservations, with what the purchase limits still allow. `allowanceOf` reads it. */
  readonly listed?: Schemas['ReservationPage'] | undefined;
  /** Whether the buyer is logged in. Without a login, the view has no reservations and no place. */
  readonly isLoggedIn: boolean;
  /**
   * What `reserve` does now. `now`: it reserves as soon as the platform can. `at-turn`: it joins the queue or changes the entry, even
   * before the opening. Null: the sale does not sell, or is a raffle. A first-come sale is never `at-turn`.
   */
  readonly canReserve: 'now' | 'at-turn' | null;
  /** Whether the sale has refused the account because it is not invited. Then an invitation code can help (`enterCode`). */
  readonly needsCode: boolean;
  /** The reservation that the last press returned because the buyer has exactly this already. Null after other presses. */
  readonly repeated: string | null;
  /** The buyer's waiting queue entry, or the latest one that got an order. Undefined until the session knows. */
  readonly entry?: QueueEntry | null | undefined;
  /** How the last entry was cancelled. `ordered`: too late, it had already won. `removed`: not by this session. */
  readonly exit?: 'left' | 'ordered' | 'removed' | null;
  /** The position of the waiting entry. Null without one. */
  readonly place: Place | null;
  /** The items that the buyer is waiting for. Another choice replaces them. */
  readonly wanted: readonly ReservationItem[] | null;
  /** The action under way. */
  readonly busy: 'reserving' | 'paying' | 'cancelling' | null;
  /** While `busy` is `reserving`: whether a first-come sale is overloaded, and the request is being repeated. */
  readonly isRetrying?: boolean;
  /** While `pay` waits for the provider's rate limit: the time until the buyer's turn. It counts down every second. */
  readonly paymentWaitMs?: number | undefined;
  /** Why the last action failed. The next action clears it. */
  readonly refusal: Refusal | null;
  /** The items of the last `reserve` that was refused. */
  readonly refusedItems?: readonly ReservationItem[];
  /** Why the view may be out of date: the last update failed. Null once one succeeds. Without `sale`, why it has not loaded. */
  readonly outdated: Refusal | null;
}

export const emptyView: SaleView = {
  sale: null,
  phase: 'loading',
  reservations: [],
  toPay: null,
  isLoggedIn: false,
  canReserve: null,
  needsCode: false,
  repeated: null,
  place: null,
  wanted: null,
  busy: null,
  refusal: null,
  outdated: null,
};

/**
 * `upcoming`: before the opening. `open`: the buyer can reserve. `sold-out`: no unit is left, but unpaid ones may return, and
 * the sale may release more ({@link nextUnitsAt}).
 * `paused`: by the operator. `ended`: only what is reserved can still be paid. A raffle is never `sold-out`; `getRaffle` has its state.
 */
export type SalePhase = 'loading' | 'upcoming' | 'open' | 'sold-out' | 'paused' | 'ended';

/** Whether returned units go to those who wait, even after the sale has closed. */
export const hasWaitlist = ({ returns, winnersWindowSeconds, waitlistEndsAt }: Sale): boolean =>
  returns === 'list' || !!(winnersWindowSeconds || waitlistEndsAt);

/** The unpaid units of an item that may come back while the sale or its waitlist still sells them. */
export const returningUnits = ({ unpaid = 0, dueAfterClose }: Pick<SaleItem, 'unpaid' | 'dueAfterClose'>): number =>
  dueAfterClose ? 0 : unpaid;

/** When the sale releases more units, as an RFC 3339 time. Null if all have come. */
export const nextUnitsAt = ({ items }: Pick<Sale, 'items'>): string | null =>
  items.flatMap((item) => item.nextUnitsAt ?? []).sort()[0] ?? null;

/**
 * @param nowMs the platform's time, so that the sale opens on time and not only with the next response. Null while it is unknown: then the
 * state in the response decides, because the device's clock may be wrong
 */
export function phaseOf({ state, mode, opensAt, closesAt, items }: Sale, nowMs: number | null): SalePhase {
  if (state === 'ENDED' || state === 'WITHDRAWN' || (nowMs !== null && nowMs >= Date.parse(closesAt))) return 'ended';
  if (nowMs === null ? state === 'APPROVED' || state === 'ARMED' : nowMs < Date.parse(opensAt)) return 'upcoming';
  if (state === 'PAUSED') return 'paused';
  return !isRaffle({ mode }) && items.every(({ soldOut }) => soldOut) ? 'sold-out' : 'open';
}

export function canReserveIn(phase: SalePhase, sale: Sale, isWaiting: boolean): SaleView['canReserve'] {
  if (phase === 'loading' || isRaffle(sale)) return null;
  // Nobody can join after the close, but those on the waitlist can still change their entry.
  if (phase === 'ended') return isWaiting && sale.queue?.waitlistUntil ? 'at-turn' : null;
  if (phase === 'open' && !isWaiting) return 'now';
  return !sale.firstCome && (phase !== 'sold-out' || isWaiting || sale.queue) ? 'at-turn' : null;
}

/** The reservations, and what the buyer has to pay next. In a sale that is paid at pickup, nothing is paid here. */
export function mineIn(
  sale: Sale | null,
  reservations: readonly MyReservation[],
): Pick<SaleView, 'reservations' | 'toPay'> {
  if (sale?.payment !== 'at-pickup') return { reservations, toPay: nextToPay(reservations) };
  return {
    reservations: reservations.map((one) => (one.state === 'ORDERED' ? { ...one, payment: 'at-pickup' } : one)),
    toPay: null,
  };
}

/** The unpaid reservation whose time is over first. */
const nextToPay = (reservations: readonly MyReservation[]): MyReservation | null =>
  reservations
    .filter(({ state, payment }) => state === 'ORDERED' && payment !== 'confirming')
    .sort((a, b) => Date.parse(a.payBy ?? '') - Date.parse(b.payBy ?? ''))[0] ?? null;

/** Whether buyers enter this sale, and a draw decides who may buy. */
export const isRaffle = (sale: { mode?: string } | null | undefined): boolean => sale?.mode === 'lottery';

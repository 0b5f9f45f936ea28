import type { Refusal } from '../http/refusal.js';
import { isAhead, waits, type Place } from '../waiting-line/place.js';
import type { MyReservation, ReservationItem, Sale, Schemas } from '../types.js';

/** Everything that a sale's page shows. Each change makes a new object. */
export interface SaleView {
  /** Null until the first response. While the gateway is calm, an open sale's units are about 2 s old, or 7 s for buyers who wait in line. */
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
   * What `reserve` does now. `now`: it reserves at once. `at-turn`: it reserves when the buyer's number is called, also
   * if nothing is left at the moment. Null: the sale does not sell, or is a raffle.
   */
  readonly canReserve: 'now' | 'at-turn' | null;
  /** Whether the sale has refused the account because it is not invited. Then an invitation code can help (`enterCode`). */
  readonly needsCode: boolean;
  /** The reservation that the last press returned because the buyer has exactly this already. Null after other presses. */
  readonly repeated: string | null;
  /** The buyer's place in the waiting line. Null in a sale without one. */
  readonly place: Place | null;
  /** The items that are reserved as soon as the buyer's number is called, or they are back. Another choice replaces them. */
  readonly wanted: readonly ReservationItem[] | null;
  /** The action under way. */
  readonly busy: 'reserving' | 'paying' | 'cancelling' | null;
  /** Why the last action failed. The next action clears it. */
  readonly refusal: Refusal | null;
  /** Why the view may be out of date: the last update failed. Null once one succeeds. */
  readonly outdated: Refusal | null;
}

/**
 * `upcoming`: before the opening. `open`: the buyer can reserve. `sold-out`: no unit is left, but unpaid ones may return, and
 * the sale may release more ({@link nextUnitsAt}).
 * `paused`: by the operator. `ended`: only what is reserved can still be paid. A raffle is never `sold-out`; `getRaffle` has its state.
 */
export type SalePhase = 'loading' | 'upcoming' | 'open' | 'sold-out' | 'paused' | 'ended';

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

/**
 * Returns the phase that a buyer in the waiting line sees. Only called buyers can get returned units, so the sale stays
 * sold out for the others.
 */
export const phaseInLine = (phase: SalePhase, place: Place | null): SalePhase =>
  (phase === 'open' || phase === 'sold-out') && waits(place)
    ? place?.state === 'sold-out'
      ? 'sold-out'
      : 'open'
    : phase;

export function canReserveIn(phase: SalePhase, place: Place | null): SaleView['canReserve'] {
  if (phase === 'loading' || phase === 'upcoming' || phase === 'ended') return null;
  if (isAhead(place)) return 'at-turn';
  return phase === 'open' ? 'now' : null;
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

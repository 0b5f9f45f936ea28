import { reservationStatus } from '../order/order-status.js';
import { leanReservationTitles, reservationTitles, type ReservationTitles } from '../order/reservation-titles.js';
import {
  leanReservationTexts,
  refundTextFrom,
  reservationTexts,
  type ReservationTexts,
} from '../order/reservation-texts.js';
import { nextUnitsAt, returningUnits, type SaleView } from '../session/sale-view.js';
import type { MyReservation, Reservation } from '../types.js';
import { areOnTheirWay, formatTime } from './format.js';
import type { BuyerLanguage } from './buyer-language.js';
import type { TextTable } from './text-table.js';
import { joined, placeText, refusalText, texts } from './texts.js';

type Described = Pick<Reservation, 'state' | 'reason' | 'refund'> & Partial<MyReservation>;
type TitledTexts = ReservationTexts & { titles: ReservationTitles };

/** The texts of reservations in any built-in language. */
export const titledTexts = (language: BuyerLanguage): TitledTexts => ({
  ...reservationTexts(language),
  titles: reservationTitles(language),
});

/**
 * The text that a buyer needs most now: why the last action failed or the sale does not load, otherwise the state of
 * the newest reservation, of the place in the waiting line, or of the sale.
 */
export function saleText(view: SaleView, language: BuyerLanguage): string {
  const added: TextTable & { reservation?: TitledTexts } = texts(language);
  const t = added.reservation ?? { ...leanReservationTexts(language), titles: leanReservationTitles(language) };
  return saleTextFrom(t, view, language);
}

export function saleTextFrom(t: TitledTexts, view: SaleView, language: BuyerLanguage): string {
  const { refusal, reservations, toPay, repeated, place, phase, sale, outdated } = view;
  if (refusal) return refusalText(refusal, language);
  if (!sale && outdated) return refusalText(outdated, language);
  if (repeated) return texts(language).repeated;
  // What the buyer still has to pay is more urgent than what has ended since.
  const shown = toPay ?? reservations[0];
  if (shown) return stateTextFrom(t, shown, language);
  if (place && phase === 'upcoming')
    return joined(language, texts(language).phases.upcoming, placeText(place, language));
  if (place && (phase !== 'ended' || view.canReserve)) return placeText(place, language);
  const { phases, moreAt, moreComing, gone } = texts(language);
  if (phase !== 'sold-out' || !sale) return phases[phase];
  const more = nextUnitsAt(sale);
  if (more) return areOnTheirWay(more, sale.asOf) ? moreComing : moreAt(formatTime(more, language));
  return sale.items.some(returningUnits) ? phases[phase] : gone;
}

/**
 * A text for the buyer: the state of a reservation or an order. It says why one was released, that a payment is being confirmed or was
 * declined, and when refunded money arrives. It is the short form of `describeOrder`.
 */
export const stateText = (reservation: Described, language: BuyerLanguage): string =>
  stateTextFrom(titledTexts(language), reservation, language);

function stateTextFrom(t: TitledTexts, reservation: Described, language: BuyerLanguage): string {
  const { reason, refund } = reservation;
  const status = reservationStatus(reservation);
  const { titles, hints, reasons, payThere } = t;
  const title = titles[status];
  const money = refund && refundTextFrom(t, refund, language);
  // The reason or the refund says all that the title says.
  if (status === 'ended' || status === 'refunded') return money ?? (reason ? reasons[reason] : title);
  const detail = (status === 'to-collect' ? payThere(null) : hints[status]) ?? money;
  return detail ? joined(language, title, detail) : title;
}

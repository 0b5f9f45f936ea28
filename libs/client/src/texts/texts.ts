import type { Refusal } from '../http/refusal.js';
import type { Place } from '../line/place.js';
import { nextUnitsAt, type SaleView } from '../session/sale-view.js';
import type { MyReservation, OrderRefund, Reservation } from '../types.js';
import { english } from './english.js';
import { chinese } from './chinese.js';
import { formatMoney, formatTime, regionOf } from './format.js';
import type { Language } from './language.js';

const texts = { en: english, 'zh-CN': chinese };

/**
 * The text that a buyer needs most now: why the last action failed or the sale does not load, otherwise the state of the newest reservation, of the place in the
 * waiting line, or of the sale.
 */
export function saleText(view: SaleView, language: Language): string {
  const { refusal, reservations, toPay, repeated, place, phase, sale, outdated } = view;
  if (refusal) return refusalText(refusal, language);
  if (!sale && outdated) return refusalText(outdated, language);
  if (repeated) return texts[language].repeated;
  // What the buyer still has to pay is more urgent than what has ended since.
  const shown = toPay ?? reservations[0];
  if (shown) return stateText(shown, language);
  // A called buyer cannot buy while the sale is paused.
  const isPaused = phase === 'paused' && place?.state === 'called';
  if (place && phase === 'upcoming')
    return joined(language, texts[language].phases.upcoming, placeText(place, language));
  if (place && phase !== 'ended' && !isPaused) return placeText(place, language);
  const more = phase === 'sold-out' && sale ? nextUnitsAt(sale) : null;
  return more ? texts[language].moreAt(formatTime(more, language)) : texts[language].phases[phase];
}

/**
 * A text about the buyer's place in the waiting line and the units left. It includes the waiting time and the odds as soon as they are
 * known.
 */
export function placeText(place: Place, language: Language): string {
  const { places, odds } = texts[language];
  const text = places[place.state](place);
  return place.odds ? joined(language, text, odds[place.odds]) : text;
}

/** Chinese has no spaces between sentences. */
const joined = (language: Language, ...sentences: string[]): string => sentences.join(language === 'en' ? ' ' : '');

/** A text for the buyer: the amount that goes back, when it was refunded, and when it arrives. */
export function refundText({ amount, madeAt, arrivesBy }: OrderRefund, language: Language): string {
  const date = (time: string | null): string | null =>
    time && new Date(time).toLocaleDateString(regionOf(language), { dateStyle: 'long' });
  return texts[language].refund(formatMoney(amount, language), date(madeAt), date(arrivesBy));
}

/** A text for the buyer: why an action failed, and what to do. */
export function refusalText(refusal: Refusal, language: Language): string {
  // A newer gateway may have codes that this package does not know.
  const write = texts[language].refusals[refusal.code] ?? texts[language].refusals.INTERNAL;
  return typeof write === 'string' ? write : (write as (refusal: Refusal) => string)(refusal);
}

/**
 * A text for the buyer: the state of a reservation or an order. It says why one was released, that a payment is being confirmed or was
 * declined, and when refunded money arrives.
 */
export function stateText(
  { state, reason, refund, payment }: Pick<Reservation, 'state' | 'reason' | 'refund'> & Partial<MyReservation>,
  language: Language,
): string {
  const { states, reasons, payments } = texts[language];
  // The buyer keeps an order of which only a part was refunded.
  if (refund?.isPart) return `${states[state]}${language === 'en' ? ' ' : ''}${refundText(refund, language)}`;
  if (refund) return refundText(refund, language);
  if (state === 'ORDERED' && payment && payment in payments) return payments[payment as keyof typeof payments];
  return state === 'RELEASED' && reason ? reasons[reason] : states[state];
}

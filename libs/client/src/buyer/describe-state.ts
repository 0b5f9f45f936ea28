import { reservationStatus } from '../order/order-status.js';
import { reservationTitles } from '../order/order-title.js';
import { nextUnitsAt } from '../session/sale-view.js';
import { refusalText, withBuiltIn } from '../texts/built-in.js';
import type { BuyerLanguage } from '../texts/buyer-language.js';
import { formatTime } from '../texts/format.js';
import { joined, texts } from '../texts/texts.js';
import type { Sale, SaleItem } from '../types.js';
import type { Place } from '../waiting-line/place.js';
import type { BuyerState } from './buyer-state.js';
import { stateTexts } from './state-texts.js';

export interface StateDescription {
  /** What the buyer must know. Show it on the first screen. */
  sentence: string;
  /** What the buyer may want to know too, such as the waiting time. It may be empty. */
  details: string;
}

/** Puts a buyer's state into words. */
export function describeState(state: BuyerState<string>, language: BuyerLanguage): StateDescription {
  const details = [detailOf(state, language), ...(state.place ? aboutPlace(state, state.place, language) : [])];
  if (state.place && state.entry && !state.entry.skipReason && !('reservation' in state))
    details.push(stateTexts(language).mayClose);
  return { sentence: sentenceOf(state, language), details: joined(language, ...details.filter((one) => one !== null)) };
}

/** A variant's name without its product, such as `Ember, 42` or `Size 42`. The title of any other item. */
export function variantName({ title, options = [] }: SaleItem): string {
  if (options.length === 1) return `${options[0]!.name} ${options[0]!.value}`;
  return options.map(({ value }) => value).join(', ') || title;
}

function sentenceOf(state: BuyerState<string>, language: BuyerLanguage): string {
  const t = stateTexts(language);
  const { sale, place, chosen, entry } = state;
  if ('reservation' in state) return reservationTitles(language)[reservationStatus(state.reservation)];
  const isRequest = state.name === 'will-reserve' || state.name === 'size-gone';
  if (isRequest && entry?.skipReason && entry.skipReason !== 'price-changed') return t.skipped[entry.skipReason];
  switch (state.name) {
    case 'refused':
      // The usual text offers an invitation code, which not every sale accepts.
      return state.refusal.code === 'NOT_ELIGIBLE' && !sale?.acceptsCodes
        ? t.membersOnly
        : refusalText(state.refusal, language);
    case 'will-reserve':
      // Without an entry, the request exists only in the page.
      return (entry ? t.inLine : t.willReserve)(
        chosen.length === 1 && isOnlyProduct(chosen[0]!, sale) ? variantName(chosen[0]!) : null,
      );
    case 'size-gone': {
      const { item, isKept } = state;
      const name = isOnlyProduct(item, sale) ? variantName(item) : item.title;
      if (item.remaining > 0) return t.fewOf(name, item.remaining);
      return isKept ? (entry ? t.goneButInLine : t.goneButKept)(name) : t.gone(name);
    }
    case 'waiting':
      return place?.number ? t.ahead(place.ahead) : t.joining;
    case 'login-expired':
      return t.loginExpired[state.had];
    default:
      return t.sentences[state.name];
  }
}

const isOnlyProduct = ({ product }: SaleItem, sale: Sale | null): boolean =>
  !!product && !!sale?.items.every((item) => item.product === product);

function detailOf(state: BuyerState<string>, language: BuyerLanguage): string | null {
  const t = stateTexts(language);
  const { sale, place } = state;
  if (state.name === 'returned') return t.logInToSee(state.orderNumber);
  if (!sale) return null;
  const moreAt = (time: string | null | undefined): string | null =>
    time ? t.moreAt(formatTime(time, language)) : null;
  switch (state.name) {
    case 'size-gone':
      return moreAt(state.item.nextUnitsAt);
    case 'sold-out':
      return (
        moreAt(nextUnitsAt(sale)) ?? t.returns[sale.returns === 'list' ? 'list' : place || sale.queue ? 'line' : 'page']
      );
    case 'on-waitlist': {
      const items = sale.items.filter(({ id }) => state.wish.items.some(({ itemId }) => itemId === id));
      return t.wished(items.map(({ title }) => title).join(', '));
    }
    case 'withdrawn':
      return t.refunds;
    default:
      return null;
  }
}

function aboutPlace(
  { name, sale, entry }: BuyerState<string>,
  place: Place,
  language: BuyerLanguage,
): (string | null)[] {
  const t = stateTexts(language);
  const { state, ahead, waitMs, odds } = place;
  if (state === 'draw') return [entry ? t.drawAt(formatTime(entry.drawAt, language)) : t.draw];
  if (state === 'joining') return [t.crowded, t.ahead(ahead)];
  // The odds count all units of the sale, so good ones say nothing about one size.
  const areOddsTrue = odds === 'unlikely' || sale?.items.length === 1;
  return [
    name === 'waiting' || place.number === null || (entry?.skipReason && ahead === 0) ? null : t.ahead(ahead),
    state === 'paused' ? t.linePaused : null,
    waitMs === null ? null : t.turnIn(waitMs),
    odds && areOddsTrue ? texts(withBuiltIn(language)).odds[odds] : null,
  ];
}

import { hasWaitlist, nextUnitsAt, returningUnits } from '../session/sale-view.js';
import { withBuiltIn } from '../texts/built-in.js';
import type { BuyerLanguage } from '../texts/buyer-language.js';
import { areOnTheirWay, formatTime } from '../texts/format.js';
import { joined, texts } from '../texts/texts.js';
import type { Place } from '../queue/place.js';
import type { BuyerState } from './buyer-state.js';
import { describeWait } from './describe-wait.js';
import { prospectsOf } from './prospects.js';
import { returnedText, stateSentence } from './state-sentence.js';
import { stateTexts } from './state-texts.js';
import { waitTexts } from './wait-texts.js';

/** More would push the buyer's next step off a phone's screen. */
const positionsMax = 3;

export interface StateDescription {
  /** What the buyer must know. Show it on the first screen. */
  sentence: string;
  /** What the buyer may want to know too, such as the waiting time. It may be empty. */
  details: string;
}

/** Puts a buyer's state into words. */
export function describeState(state: BuyerState<string>, language: BuyerLanguage): StateDescription {
  const details = [detailOf(state, language), ...(state.place ? aboutPlace(state, state.place, language) : [])];
  if (state.place && state.entry && state.sale && !('reservation' in state))
    details.push(describeWait(state.entry, state.sale, language) || null);
  return {
    sentence: stateSentence(state, language),
    details: joined(language, ...details.filter((one) => one !== null)),
  };
}

function detailOf(state: BuyerState<string>, language: BuyerLanguage): string | null {
  const t = stateTexts(language);
  const { sale, place } = state;
  if (state.name === 'returned') return returnedText(state.orderNumber, language);
  if (!sale) return null;
  const moreAt = (time: string | null | undefined): string | null =>
    !time ? null : areOnTheirWay(time, sale.asOf) ? t.moreComing : t.moreAt(formatTime(time, language));
  switch (state.name) {
    case 'size-gone':
      return moreAt(state.item.nextUnitsAt);
    case 'sold-out':
      if (nextUnitsAt(sale) || !sale.items.some(returningUnits)) return moreAt(nextUnitsAt(sale));
      return t.returns[hasWaitlist(sale) || place || sale.queue ? 'line' : 'page'];
    case 'withdrawn':
      return t.refunds;
    default:
      return null;
  }
}

function aboutPlace(buyer: BuyerState<string>, place: Place, language: BuyerLanguage): (string | null)[] {
  const t = stateTexts(language);
  const { name, sale, entry } = buyer;
  const { state, ahead } = place;
  if (state === 'draw') return [entry ? t.drawAt(formatTime(entry.drawAt, language)) : t.draw];
  const prospects = name === 'size-gone' && entry && !entry.skipReason && sale && prospectsOf(entry, place, sale);
  const hasPosition = place.number !== null && !(entry?.skipReason && ahead === 0);
  const { odds } = texts(withBuiltIn(language));
  const chances = { some: odds.possible, low: odds.unlikely, restock: waitTexts(language).onlyRestock };
  // The odds count all units of the sale, so good ones say nothing about one size.
  const areOddsTrue = place.odds === 'unlikely' || sale?.items.length === 1;
  const ofOdds = place.odds && areOddsTrue ? odds[place.odds] : null;
  return [
    ...(hasPosition ? positionsOf(buyer, place, prospects ? prospects.missing : [], language) : []),
    state === 'paused' ? t.linePaused : null,
    prospects && prospects.chance ? chances[prospects.chance] : ofOdds,
  ];
}

/** A cart has a position for each item. Like the waitlist's email, this names the ones that it is missing, if there are any. */
function positionsOf(
  { sale, entry }: BuyerState<string>,
  { ahead, items = [], isEstimate }: Place,
  missing: readonly string[],
  language: BuyerLanguage,
): string[] {
  const t = waitTexts(language);
  const position = (count: number): string =>
    isEstimate && count > 1 ? t.aheadAbout(count) : stateTexts(language).ahead(count);
  if (items.length < 2) return [position(ahead)];
  const shown = items.filter(({ itemId }) =>
    missing.length > 0 ? missing.includes(itemId) : !entry?.extraItemIds?.includes(itemId),
  );
  return shown
    .slice(0, positionsMax)
    .map((one) => t.forItem(sale?.items.find(({ id }) => id === one.itemId)?.title ?? one.itemId, position(one.ahead)));
}

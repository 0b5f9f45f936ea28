import {
  areOnTheirWay,
  describeState,
  describeWait,
  nextUnitsAt,
  prospectsOf,
  returningUnits,
  variantsWith,
  type PurchaseState,
  type Sale,
  type SaleItem,
  type SaleView,
} from '@floodgate/client';
import type { Words } from '../../texts/words.js';
import { awaitsResult } from '../choice.js';
import { hasSizes, sizeOptionOf, valuesOf } from '../product/products.js';
import { outlookTexts } from './outlook-texts.js';

type Texts = ReturnType<typeof outlookTexts>;
type Sentence = string | false | undefined;

/** What a waiting buyer can expect, and what is left for one who has missed out. It only uses what the page has already loaded. */
export function outlookOf(state: PurchaseState, view: SaleView, words: Words): string {
  const sentences = !state.entry?.skipReason && sentencesOf(state, view, words);
  if (!sentences) return describeState(state, words.language).details;
  const wait = state.entry && state.sale && describeWait(state.entry, state.sale, words.language);
  return [...sentences, wait].filter(Boolean).join(words.language === 'zh-CN' ? '' : ' ');
}

/** Null if the client's details say it all. */
function sentencesOf(state: PurchaseState, view: SaleView, words: Words): Sentence[] | null {
  const { language } = words;
  const t = outlookTexts(language);
  const { sale } = state;
  const items = sale?.items ?? [];
  // No cancellation or restock brings a pulled item back.
  const allPulled = items.length > 0 && items.every(({ pulled }) => pulled);
  switch (state.name) {
    case 'will-reserve':
      return awaitsResult(view) ? [t.deciding, state.place?.odds === 'unlikely' && t.chances.low] : null;
    case 'size-gone': {
      const { item, entry } = state;
      // The client's details name a cart's position for each item.
      if (item.remaining > 0 || (entry && entry.items.length > 1)) return null;
      const prospect = item.nextUnitsAt ? nextRelease(item.nextUnitsAt, sale, words) : chanceOf(state, t);
      return [
        positionOf(state, t),
        !item.pulled && (sale?.firstCome ? returnOf([item], sale, words) : prospect),
        view.phase === 'open' && alternativesTo(item, items, t),
      ];
    }
    case 'sold-out':
      if (allPulled) return [];
      if (sale?.firstCome) return [returnOf(items, sale, words)];
      return [t.join[nextUnitsAt({ items }) ? 'wave' : items.some(returningUnits) ? 'unpaid' : 'restock']];
    case 'lost':
      return [!allPulled && (sale?.firstCome ? t.returns.restock : t.join.restock)];
    case 'ended':
      return [view.entry?.state === 'ENDED' && t.missed];
    default:
      return null;
  }
}

/** Whether and when these sold-out items may be back in a first-come sale. */
function returnOf(items: SaleItem[], sale: Sale, words: Words): string {
  const { language, duration } = words;
  const t = outlookTexts(language);
  const moreAt = nextUnitsAt({ items });
  if (moreAt) return nextRelease(moreAt, sale, words);
  const mayExpire = sale.payment !== 'at-pickup' && items.some(returningUnits);
  return mayExpire ? t.returns.unpaid(duration(sale.paymentWindowSeconds)) : t.returns.restock;
}

function nextRelease(dueAt: string, sale: Sale | null, { language, time }: Words): string {
  const t = outlookTexts(language);
  return areOnTheirWay(dueAt, sale?.asOf) ? t.moreComing : t.moreAt(time(dueAt));
}

function positionOf({ entry, place }: PurchaseState, t: Texts): Sentence {
  if (!entry || !place) return false;
  if (place.isEstimate) return place.ahead > 1 && t.behindAbout(place.ahead);
  return place.ahead === 0 ? t.first : t.behind(place.ahead);
}

function chanceOf({ entry, place, sale }: PurchaseState, t: Texts): Sentence {
  const chance = entry && sale && place?.number && prospectsOf(entry, place, sale).chance;
  return !!chance && t.chances[chance];
}

function alternativesTo(item: SaleItem, items: readonly SaleItem[], t: Texts): Sentence {
  const variants = items.filter(({ product }) => product !== undefined && product === item.product);
  const inStock = variants.filter(({ soldOut }) => !soldOut);
  const sameColour = new Map(valuesOf(item));
  sameColour.delete(sizeOptionOf(variants) ?? '');
  const sizes = hasSizes(item) ? variantsWith(inStock, sameColour).length : 0;
  return sizes > 0 ? t.otherSizes(sizes) : inStock.length > 0 && t.otherOptions;
}

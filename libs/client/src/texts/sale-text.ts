// Apart from built-in.ts, so that a page which shows only refusals at first can load the texts of reservations later.
import type { SaleView } from '../session/sale-view.js';
import { withBuiltIn } from './built-in.js';
import type { BuyerLanguage } from './buyer-language.js';
import { saleTextFrom, titledTexts } from './state-texts.js';

/** The text that a buyer needs most now: why the last action failed, or the state of a reservation, of the place in line or of the sale. */
export const saleText = (view: SaleView, language: BuyerLanguage): string =>
  saleTextFrom(titledTexts(language), view, withBuiltIn(language));

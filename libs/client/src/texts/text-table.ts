import type { Refusal, RefusalCode } from '../http/refusal.js';
import type { Odds, Place, PlaceState } from '../queue/place.js';
import type { SalePhase } from '../session/sale-view.js';

/** All texts in one language. If a code or a state has no text, the code does not compile. */
export interface TextTable {
  refusals: {
    [Code in RefusalCode]: string | ((refusal: Extract<Refusal, { code: Code }>) => string);
  };
  phases: Record<SalePhase, string>;
  /** Instead of the phase `sold-out`, if the sale releases more units. */
  moreAt: (time: string) => string;
  /** Instead of `moreAt`, once that time has come. */
  moreComing: string;
  /** Instead of the phase `sold-out`, if no unpaid unit can come back in time. */
  gone: string;
  /** The buyer has pressed again for exactly the items that are reserved already. */
  repeated: string;
  /** One or two sentences. */
  places: Record<PlaceState, (place: Place) => string>;
  odds: Record<Odds, string>;
}

/** The file of a language may leave out any text. */
export type TranslatedTextTable = {
  [Key in keyof TextTable]?: Key extends 'moreAt' ? TextTable[Key] : Partial<TextTable[Key]>;
};

/** Whole seconds to wait, at least one. */
export const secondsOf = ({ retryAfterMs = 0 }: Pick<Refusal, 'retryAfterMs'>): number =>
  Math.max(1, Math.ceil(retryAfterMs / 1_000));

import { followsLine, secondaryFactor, spread } from '../waiting-line/pace.js';
import type { Place } from '../waiting-line/place.js';
import type { SalePhase } from './sale-view.js';

/** What decides how often a page polls the stock. */
export interface StockPace {
  /** By the stock and the clock, without regard to the waiting line. */
  phase: SalePhase;
  place: Place | null;
  isRaffle?: boolean;
  /** As the stock has named it last. Older gateways name none. */
  lookAgainMs: number | undefined;
}

/** The pages of a raffle stay open for days, and show no stock. */
const raffleLookMs = 60_000;

/**
 * How long a page waits before it polls the stock again: at least the gateway's `lookAgainMs`, in every phase.
 * @returns null if nothing will change
 */
export function nextStockLookMs({ phase, place, isRaffle, lookAgainMs = 0 }: StockPace): number | null {
  if (phase === 'ended') return null;
  const isInLine = followsLine(place);
  const sellingMs = phase === 'open' && !isInLine ? 1_000 : 3_000;
  const leastMs = phase === 'upcoming' ? lookAgainMs || 30_000 : sellingMs;
  return spread(Math.max(isRaffle ? raffleLookMs : leastMs, lookAgainMs * (isInLine ? secondaryFactor : 1)));
}

import { spread } from '../http/spread.js';
import type { Place } from '../queue/place.js';
import type { SalePhase, SaleView } from './sale-view.js';

/** What decides how often a page polls the stock. */
export interface StockPace {
  phase: SalePhase;
  place: Place | null;
  isRaffle?: boolean;
  /** Whether the buyer has all that the limits allow. */
  isAtLimit?: boolean;
  hasQueue?: boolean;
  /** Whether a wave or an earlier session's leftovers are about to arrive. */
  areUnitsDue?: boolean;
  /** As the stock has named it last. */
  lookAgainMs: number | undefined;
}

/** The pages of a raffle stay open for days, and show no stock. */
const raffleLookMs = 60_000;
/**
 * While the buyer can get no unit, only a change by the merchant is news. An opening can be moved until 30 s before it, and a page must
 * hear of that in time, also with its random half and behind a cache.
 */
const changesLookMs = 18_000;
/** With a queue, nobody has to click at the opening. Most visitors have joined by then, and never poll. */
const beforeJoiningMs = 90_000;
const slowLookMs = 3_000;
/** A page that expects no news from the stock polls it this many times less often than the gateway allows. */
export const secondaryFactor = 4;

/**
 * How long a page waits before it polls the stock again: at least the gateway's `lookAgainMs`, in every phase.
 * @returns null if nothing will change
 */
export function nextStockLookMs(pace: StockPace): number | null {
  const { place, lookAgainMs = 0 } = pace;
  const isWaiting = place && place.state !== 'draw' && place.state !== 'drawn';
  return isWaiting
    ? stockLookMs({ ...pace, lookAgainMs: lookAgainMs * secondaryFactor }, slowLookMs)
    : stockLookMs(pace);
}

/** The same for a page that has no waiting entry. @param openMs the least pause while the sale is open */
export function stockLookMs(
  { phase, isRaffle, isAtLimit, hasQueue, areUnitsDue, lookAgainMs = 0 }: Omit<StockPace, 'place'>,
  openMs = 1_000,
): number | null {
  if (phase === 'ended') return null;
  if (phase === 'upcoming' && hasQueue) return spread(beforeJoiningMs);
  const sellingMs = phase === 'open' || areUnitsDue ? openMs : slowLookMs;
  const leastMs = phase === 'upcoming' || isAtLimit ? changesLookMs : sellingMs;
  return spread(Math.max(isRaffle ? raffleLookMs : leastMs, lookAgainMs));
}

/** Whether the platform says that a limit on all items is used up. An unpaid order may free it at any moment. */
export function hasPaidForAll({ sale, listed }: SaleView): boolean {
  if (!sale || !listed?.limitsLeft || listed.items.some(({ state }) => state === 'ORDERED')) return false;
  const isOneProduct = new Set(sale.items.map(({ id, product = id }) => product)).size === 1;
  const countsAll = { sale: true, product: isOneProduct, item: sale.items.length === 1 };
  return listed.limitsLeft.some(({ scope, left }) => left === 0 && countsAll[scope]);
}

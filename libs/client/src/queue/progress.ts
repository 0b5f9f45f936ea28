import type { Refusal } from '../http/refusal.js';
import { totalOf } from '../reserve/total.js';
import { nextUnitsAt, type SalePhase } from '../session/sale-view.js';
import type { QueueEntry, Sale, SaleItem } from '../types.js';
import { oddsOf, type Place } from '../waiting-line/place.js';

const itemOf = (sale: Sale, itemId: string): SaleItem | undefined => sale.items.find(({ id }) => id === itemId);

export const hasEnded = ({ state }: Sale): boolean => state === 'ENDED' || state === 'WITHDRAWN';

/** The parts of the cached stock that can mean news for this entry. While they stay the same, there is no need to read it. */
export function progressOf({ items, rank }: QueueEntry, sale: Sale): string {
  const ofItems = items.map(({ itemId }) => {
    const progress = sale.queue?.items.find((one) => one.itemId === itemId);
    // After a change of size or price, an entry can win below `servedUpToRank`. Only `waiting` shows that.
    return progress && progress.servedUpToRank >= (rank ?? Infinity) ? progress : itemOf(sale, itemId)?.soldOut;
  });
  return JSON.stringify([ofItems, rank ?? !!sale.queue?.isDrawn, totalOf(sale, items), hasEnded(sale)]);
}

/** The position for the most contested item. Buyers who have not said what they want count too, because they may want it. */
export function placeOfEntry({ items, rank, undeclaredAhead }: QueueEntry, sale: Sale, phase: SalePhase): Place {
  const ahead = Math.max(...items.map((item) => item.ahead ?? 0)) + undeclaredAhead;
  const units = (kind: 'remaining' | 'unpaid'): number =>
    items.reduce((sum, { itemId }) => sum + (itemOf(sale, itemId)?.[kind] ?? 0), 0);
  const unitsLeft = units('remaining');
  const ranked = phase === 'upcoming' ? 'drawn' : phase === 'paused' ? phase : unitsLeft > 0 ? 'waiting' : 'sold-out';
  const state = rank === null ? 'draw' : ranked;
  return {
    state,
    number: rank,
    ahead,
    joined: sale.queue?.waiting ?? 1,
    unitsLeft,
    unitsUnpaid: units('unpaid'),
    nextUnitsAt: nextUnitsAt(sale),
    waitMs: null,
    odds: state === 'waiting' && items.length === 1 && !undeclaredAhead ? oddsOf(ahead / unitsLeft) : null,
  };
}

/**
 * The refusal for a buyer who does not want to wait for returned units. Null while the entry can be served, and while the whole sale is
 * waiting for more units, because there is nothing else to choose then.
 */
export function soldOutFor({ items, allowPartial }: QueueEntry, sale: Sale): Refusal | null {
  const short = sale.items.filter(({ id, remaining }) =>
    items.some((one) => one.itemId === id && one.quantity > remaining),
  );
  if (sale.state !== 'OPEN' || short.length < (allowPartial ? items.length : 1)) return null;
  const { id: itemId, remaining, unpaid, nextUnitsAt: moreAt } = short[0]!;
  if ((unpaid || moreAt) && sale.items.every(({ soldOut }) => soldOut)) return null;
  const more = { mayReturn: !!unpaid, ...(moreAt && { nextUnitsAt: moreAt }) };
  return { ok: false, code: 'SOLD_OUT', detail: 'Too few units are left.', status: 0, itemId, remaining, ...more };
}

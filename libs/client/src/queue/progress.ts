import { totalOf } from '../reserve/total.js';
import { nextUnitsAt, type SalePhase } from '../session/sale-view.js';
import type { QueueEntry, Sale, SaleItem } from '../types.js';
import { oddsOf, type Place } from '../token-clients/place.js';

const itemOf = (sale: Sale, itemId: string): SaleItem | undefined => sale.items.find(({ id }) => id === itemId);

/** Whether the queue has ended, which can be days after the sale. */
export const hasEnded = ({ state, queue }: Pick<Sale, 'state' | 'queue'>): boolean =>
  state === 'WITHDRAWN' || (state === 'ENDED' && !queue?.waitlistUntil);

export const isFromBeforeOpening = ({ state }: Pick<Sale, 'state'>): boolean =>
  state === 'APPROVED' || state === 'ARMED';

/** An entry that joins during the draw gets its rank at once, but its position only afterwards. */
export const lacksPosition = ({ state, items }: Pick<QueueEntry, 'state' | 'items'>): boolean =>
  state === 'WAITING' && items.some(({ ahead }) => ahead === null);

/** The parts of the cached stock that can mean news for this entry. While they stay the same, there is no need to read it. */
export function progressOf(entry: QueueEntry, sale: Sale, hasEstimate: boolean = false): string {
  const { items, rank } = entry;
  const ofItems = items.map(({ itemId }) => {
    const progress = sale.queue?.items.find((one) => one.itemId === itemId);
    // After a change of size or price, an entry can win below `servedUpToRank`. Only `waiting` shows that.
    return progress && progress.servedUpToRank >= (rank ?? Infinity) ? progress : null;
  });
  const ofDraw = lacksPosition(entry) && [!hasEstimate && !!sale.queue?.isDrawn, sale.opensAt];
  return JSON.stringify([ofItems, ofDraw, totalOf(sale, items), hasEnded(sale)]);
}

/** The position for the most contested item. Buyers who have not said what they want count too, because they may want it. */
export function placeOfEntry(entry: QueueEntry, sale: Sale, phase: SalePhase): Place {
  const { items, rank, undeclaredAhead } = entry;
  const aheadFor = ({ itemId, ahead }: QueueEntry['items'][number]): number => {
    // The stock can be newer than the entry, and those who have been served are no longer ahead.
    const unserved = (rank ?? 0) - 1 - (sale.queue?.items.find((one) => one.itemId === itemId)?.servedUpToRank ?? 0);
    return unserved < 0 ? (ahead ?? 0) : Math.min(ahead ?? unserved, unserved);
  };
  const ahead = Math.max(...items.map(aheadFor)) + undeclaredAhead;
  const units = (kind: 'remaining' | 'unpaid'): number =>
    items.reduce((sum, { itemId }) => sum + (itemOf(sale, itemId)?.[kind] ?? 0), 0);
  const unitsLeft = units('remaining');
  const ranked = phase === 'upcoming' ? 'drawn' : phase === 'paused' ? phase : unitsLeft > 0 ? 'waiting' : 'sold-out';
  const state = rank === null ? 'draw' : ranked;
  const odds = oddsOf(Math.min(...items.map(aheadFor)) / unitsLeft);
  // These are the odds at best, so bad ones hold for any entry, unless more units are coming.
  const areOddsTrue =
    odds === 'unlikely' ? !nextUnitsAt(sale) : items.length === 1 && !undeclaredAhead && !entry.skipReason;
  return {
    state,
    number: rank,
    ahead,
    joined: sale.queue?.waiting ?? 1,
    unitsLeft,
    unitsUnpaid: units('unpaid'),
    nextUnitsAt: nextUnitsAt(sale),
    waitMs: null,
    odds: areOddsTrue && unitsLeft > 0 && phase !== 'paused' && !lacksPosition(entry) ? odds : null,
  };
}

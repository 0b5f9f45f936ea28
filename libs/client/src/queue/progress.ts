import { totalOf } from '../reserve/total.js';
import { nextUnitsAt, returningUnits, type SalePhase } from '../session/sale-view.js';
import type { QueueEntry, Sale, SaleItem } from '../types.js';
import { oddsOf, type Place } from './place.js';

const itemOf = (sale: Sale, itemId: string): SaleItem | undefined => sale.items.find(({ id }) => id === itemId);

const progressFor = (sale: Pick<Sale, 'queue'>, itemId: string) =>
  sale.queue?.items.find((one) => one.itemId === itemId);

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
    const progress = progressFor(sale, itemId);
    // After a change of size or price, an entry can win below `servedUpToRank`. Only `waiting` shows that.
    return progress && progress.servedUpToRank >= (rank ?? Infinity) ? progress : null;
  });
  const ofDraw = lacksPosition(entry) && [!hasEstimate && !!sale.queue?.isDrawn, sale.opensAt];
  return JSON.stringify([ofItems, ofDraw, totalOf(sale, items), hasEnded(sale)]);
}

/**
 * The entry with estimated positions, if people ahead of it may have won or left since it was read. Undefined while its own are good.
 * @param before the stock at the time of that read
 */
export function movedUp(entry: QueueEntry, before: Sale, sale: Sale): QueueEntry | undefined {
  let hasMoved = false;
  const items = entry.items.map((item) => {
    const [old, now] = [before, sale].map((one) => progressFor(one, item.itemId));
    if (!item.ahead || !old || !now || (now.servedUpToRank <= old.servedUpToRank && now.waiting >= old.waiting))
      return item;
    hasMoved = true;
    // Those ahead are spread evenly over the ranks that had not been served.
    const share = (entry.rank! - now.servedUpToRank) / (entry.rank! - old.servedUpToRank);
    return share > 0 && share < 1 ? { ...item, ahead: Math.round(item.ahead * share) } : item;
  });
  return hasMoved ? { ...entry, items } : undefined;
}

/**
 * The positions that the server counted.
 * @param estimate the entry with estimated positions, if its own are missing or outdated
 */
export function placeOfEntry(entry: QueueEntry, sale: Sale, phase: SalePhase, estimate?: QueueEntry): Place {
  const { rank } = estimate ?? entry;
  const items = (estimate ?? entry).items.map(({ itemId, ahead }) => ({
    itemId,
    ahead: ahead ?? Math.max(0, (rank ?? 0) - 1 - (progressFor(sale, itemId)?.servedUpToRank ?? 0)),
  }));
  const counts = items.map(({ ahead }) => ahead);
  const units = (count: (item: SaleItem) => number): number =>
    items.flatMap(({ itemId }) => itemOf(sale, itemId) ?? []).reduce((sum, item) => sum + count(item), 0);
  const unitsLeft = units(({ remaining }) => remaining);
  const ranked = phase === 'upcoming' ? 'drawn' : phase === 'paused' ? phase : unitsLeft > 0 ? 'waiting' : 'sold-out';
  const state = rank === null ? 'draw' : ranked;
  const odds = oddsOf(Math.min(...counts) / unitsLeft);
  // These are the odds at best, so bad ones hold for any entry, unless more units are coming.
  const areOddsTrue = odds === 'unlikely' ? !nextUnitsAt(sale) : items.length === 1 && !entry.skipReason;
  return {
    state,
    number: rank,
    ahead: Math.max(...counts),
    items,
    isEstimate: !!estimate || lacksPosition(entry),
    joined: sale.queue?.waiting ?? 1,
    unitsLeft,
    unitsUnpaid: units(returningUnits),
    nextUnitsAt: nextUnitsAt(sale),
    odds: areOddsTrue && unitsLeft > 0 && phase !== 'paused' && !lacksPosition(estimate ?? entry) ? odds : null,
  };
}

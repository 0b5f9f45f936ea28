import type { EndCause, Schema } from '@floodgate/contracts';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { causeOf } from '../../purchase/order/order-transitions.js';
import type { Entry } from '../../queue/state/entry-sql.js';
import { canFill } from '../../queue/waitlist/chances.js';
import type { RaffleEntryRow } from '../../raffle/raffle-entries-sql.js';

export type EntryReason = Schema<'EntryReason'>;

/** The last time that someone behind an entry got one of its items, and how the entry stood then. */
export interface Overtaking {
  itemId: string;
  wasRequested: boolean;
  skipReason: Entry['skipReason'];
}

/** What is known about a queue entry that has neither won nor left. */
export interface QueueFacts {
  entry: Pick<Entry, 'items' | 'allowPartial' | 'essentialItemIds' | 'extraItemIds' | 'rank' | 'skipReason'>;
  queue: 'served' | 'ended' | 'cancelled';
  /** Free units by item: now, or when the queue ended. */
  free: Map<string, number>;
  /** The items that staff cut to fewer units than the entry wants. */
  removedItemIds: string[];
  /** Latest first. */
  overtakings: Overtaking[];
}

/** The one reason why a queue entry has no order. An obstacle only counts if the entry could otherwise have won, or still can. */
export function reasonInQueue(facts: QueueFacts): EntryReason {
  const { entry, queue, free } = facts;
  const { skipReason } = entry;
  const isServed = queue === 'served';
  if (queue === 'cancelled') return 'sale-cancelled';
  // A price rise marks every entry. All other skips are recorded when an entry's turn comes.
  if (skipReason && (isServed || skipReason !== 'price-changed')) return skipReason;
  if (entry.rank === null) return isServed ? 'awaiting-draw' : 'sale-ended';
  if (canFill(entry, free)) return skipReason ?? (isServed ? 'awaiting-turn' : 'sale-ended');
  if (!canDoWithout(entry, facts.removedItemIds)) return 'item-removed';
  if (!canDoWithout(entry, soldOutItemIds(facts))) return 'sold-out';
  return reasonForMissedTurn(facts);
}

/** The requested items whose units all went to buyers ahead of the entry. */
export const soldOutItemIds = ({ entry, free, overtakings }: QueueFacts): string[] =>
  entry.items
    .map(({ itemId }) => itemId)
    .filter((itemId) => !free.get(itemId) && !overtakings.some((overtaking) => overtaking.itemId === itemId));

export function reasonInRaffle({ outReason, standing, number }: RaffleEntryRow, isCancelled: boolean): EntryReason {
  if (outReason === 'excluded' || standing?.excluded) return 'excluded';
  if (outReason === 'blocked' || standing?.blocked) return 'buyer-blocked';
  if (outReason !== null) return 'left';
  if (standing?.calledOff) return isCancelled ? 'sale-cancelled' : 'sale-ended';
  return number === null ? 'awaiting-draw' : 'not-drawn';
}

const reasonsByCause: Partial<Record<EndCause, EntryReason>> = {
  'payment-timeout': 'expired',
  'not-collected': 'expired',
  'payment-declined': 'payment-declined',
  'price-changed': 'price-changed',
  'sale-withdrawn': 'sale-cancelled',
};

/** @param order null while it is being created */
export function reasonOfWinner(order: OrderRow | null): EntryReason {
  const cause = order && causeOf(order);
  if (!order || !cause) return order?.paidAt ? 'purchased' : 'awaiting-payment';
  return order.paidAt && order.amount > 0 ? 'refunded' : (reasonsByCause[cause] ?? 'order-cancelled');
}

function reasonForMissedTurn({ entry, free, overtakings }: QueueFacts): EntryReason {
  const short = entry.items.filter(({ itemId, quantity }) => quantity > (free.get(itemId) ?? 0));
  const last = overtakings.find(({ itemId }) => short.some((item) => item.itemId === itemId));
  if (last?.wasRequested === false) return 'request-changed';
  if (last?.skipReason === 'price-changed') return entry.skipReason ?? 'missed-at-higher-price';
  return last?.skipReason ?? 'not-enough-units';
}

const canDoWithout = (entry: QueueFacts['entry'], itemIds: readonly string[]): boolean =>
  canFill(entry, new Map(entry.items.map(({ itemId }) => [itemId, itemIds.includes(itemId) ? 0 : Infinity])));

import type { View } from '@floodgate/contracts';
import type { Reason } from '../report/attempt-tally.store.js';
import type { ItemResult } from './item-results.js';

type Advice = View.Schema<'ResultAdvice'>;
type Obstacle = View.Schema<'ResultObstacle'>;

interface Figures extends Pick<View.Schema<'SaleResult'>, 'orders' | 'attempts'> {
  items: readonly ItemResult[];
  /** By item, the paid orders that were refunded because no code was left. */
  withoutCodes: ReadonlyMap<string, number>;
}

/** The list of items has the others. */
const itemsNamedMax = 3;
/** A smaller share of the units, reservations or attempts is no reason to change anything. */
const notableShare = 0.1;
/** Neither are fewer reservations or attempts than these. */
const notableMin = 5;
/** The limits that cap an honest buyer. The others are there to stop hoarders, or buyers of another session. */
const purchaseLimits: readonly string[] = ['sale', 'item'];

/** What the merchant can do better next time, the most important first. */
export function adviceFor(figures: Figures): { advice: Advice[]; obstacles: Obstacle[] } {
  const { orders, attempts, items, withoutCodes } = figures;
  const refusedFor = (wanted: Reason): number => attempts?.reasons.find(({ reason }) => reason === wanted)?.count ?? 0;
  const refusals = (kind: Advice['kind'], count: number): Advice[] => notable(kind, count, attempts?.total ?? 0);
  const atLimit = sum(attempts?.limits ?? [], ({ limit, count }) => (purchaseLimits.includes(limit) ? count : 0));
  const offered = items.filter(({ units }) => units > 0);
  const obstacles = offered.flatMap((item) => obstaclesOf(item, withoutCodes.get(item.itemId) ?? 0));
  const hindered = new Set(obstacles.map(({ itemId }) => itemId));
  // Price and demand say nothing about units that an obstacle has kept from buyers.
  const leftOver = unsold(offered, hindered);
  const advice = [
    ...(offered.some(isRaffled) ? oversubscribed(offered) : soldOut(offered, refusedFor('sold-out'))),
    ...notable('unpaid', orders.expired, orders.reserved),
    ...leftOver,
    // More buyers and higher limits help only a sale that has units left.
    ...(leftOver.length > 0
      ? [...refusals('limit', atLimit), ...refusals('not-invited', refusedFor('not-invited'))]
      : []),
    ...refusals('busy', refusedFor('busy')),
  ];
  return { advice, obstacles: obstacles.toSorted((a, b) => b.count - a.count).slice(0, itemsNamedMax) };
}

const notable = (kind: Advice['kind'], count: number, all: number): Advice[] =>
  count >= Math.max(notableMin, all * notableShare) ? [{ kind, count }] : [];

const sum = <T>(all: readonly T[], valueOf: (one: T) => number): number =>
  all.reduce((total, one) => total + valueOf(one), 0);

const isRaffled = ({ entries }: ItemResult): boolean => entries !== undefined;
/** Units that a later session has got did not sell here either. */
const unsoldUnits = ({ left, passedOn }: ItemResult): number => left + passedOn;
/** An item whose units came back, were written off or were passed on needs no more units. */
const buyersHaveAll = ({ units, sold, held }: ItemResult): boolean => units - sold - held <= units * notableShare;
const waitingFor = ({ queue }: ItemResult): number => queue?.waiting ?? 0;
/** There was an entry for every unit, or for every unsold one. */
const wasInDemand = (item: ItemResult): boolean =>
  (item.queue?.entered ?? item.entries ?? 0) >= item.units || waitingFor(item) >= Math.max(1, unsoldUnits(item));
/** A queue takes its units in the first second, so only buyers who missed out show that more would have sold. */
const couldSellMore = (item: ItemResult): boolean =>
  !item.queue || item.missed + item.queue.waiting > 0 || item.queue.entered > item.units + item.queue.expired;

function obstaclesOf(item: ItemResult, ordersWithoutCodes: number): Obstacle[] {
  const { itemId, missed, units, queue } = item;
  if (ordersWithoutCodes > 0) return [{ kind: 'codes-missing', itemId, count: ordersWithoutCodes }];
  const count = unsoldUnits(item);
  if (queue && Math.min(queue.waiting, count) > units * notableShare)
    return [
      { kind: queue.expired >= count ? 'winners-did-not-pay' : 'queue-not-served', itemId, count: queue.waiting },
    ];
  if (!isRaffled(item)) return item.hasUnsoldRestock && count > 0 ? [{ kind: 'restock-unsold', itemId, count }] : [];
  return Math.min(missed, count) > units * notableShare ? [{ kind: 'entries-not-reached', itemId, count: missed }] : [];
}

function soldOut(items: readonly ItemResult[], refused: number): Advice[] {
  const gone = items.filter((item) => item.soldOutAfterMs !== null && buyersHaveAll(item) && couldSellMore(item));
  const unmet = (item: ItemResult): number => item.missed + waitingFor(item);
  const isAll = items.length > 1 && gone.length === items.length;
  const afterMs = gone.reduce((last, item) => Math.max(last, item.soldOutAfterMs!), 0);
  const named = gone
    .filter((item) => !isAll || unmet(item) > 0)
    .toSorted((a, b) => unmet(b) - unmet(a) || a.soldOutAfterMs! - b.soldOutAfterMs!)
    .slice(0, itemsNamedMax)
    .map(({ itemId, soldOutAfterMs, missed, queue }): Advice => ({
      kind: 'item-sold-out',
      itemId,
      afterMs: soldOutAfterMs!,
      count: missed,
      ...(queue && { waiting: queue.waiting }),
    }));
  return isAll ? [{ kind: 'all-sold-out', afterMs, count: refused }, ...named] : named;
}

/** A raffle sells out at its draw, so the time says nothing. The entries that got no unit do. */
const oversubscribed = (items: readonly ItemResult[]): Advice[] =>
  items
    .filter((item) => item.missed > 0 && buyersHaveAll(item))
    .toSorted((a, b) => b.missed - a.missed)
    .slice(0, itemsNamedMax)
    .map(({ itemId, missed }) => ({ kind: 'item-sold-out', itemId, count: missed }));

/** Only units that nobody wanted call for this advice, but it counts all that are unsold, like the sale's other figures. */
function unsold(offered: readonly ItemResult[], hindered: ReadonlySet<string>): Advice[] {
  const items = offered.filter(({ itemId }) => !hindered.has(itemId));
  const unwanted = items.filter((item) => !wasInDemand(item));
  if (sum(unwanted, unsoldUnits) <= sum(items, ({ units }) => units) * notableShare) return [];
  const most = offered.reduce((best, item) => (unsoldUnits(item) > unsoldUnits(best) ? item : best));
  const isNamed = offered.length > 1 && unwanted.includes(most);
  return [{ kind: 'unsold', count: sum(offered, unsoldUnits), ...(isNamed && { itemId: most.itemId }) }];
}

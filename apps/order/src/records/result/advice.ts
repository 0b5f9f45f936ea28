import type { View } from '@floodgate/contracts';
import type { Reason } from './attempt-tally.store.js';

type Figures = Pick<View.Schema<'SaleResult'>, 'orders' | 'attempts' | 'items'>;
type Item = View.Schema<'ResultItem'>;
type Advice = View.Schema<'ResultAdvice'>;

/** The list of items has the others. */
const itemsNamedMax = 3;
/** A smaller share of the units, reservations or attempts is no reason to change anything. */
const notableShare = 0.1;
/** Neither are fewer reservations or attempts than these. */
const notableMin = 5;

/** What the merchant can do better next time, the most important first. */
export function adviceFor({ orders, attempts, items }: Figures): Advice[] {
  const refusedFor = (wanted: Reason): number => attempts?.reasons.find(({ reason }) => reason === wanted)?.count ?? 0;
  const refusals = (kind: Reason & Advice['kind']): Advice[] => notable(kind, refusedFor(kind), attempts?.total ?? 0);
  const offered = items.filter(({ units }) => units > 0);
  const leftOver = unsold(offered);
  return [
    ...soldOut(offered, refusedFor('sold-out')),
    ...notable('unpaid', orders.expired, orders.reserved),
    ...leftOver,
    // More buyers and higher limits help only a sale that has units left.
    ...(leftOver.length > 0 ? [...refusals('limit'), ...refusals('not-invited')] : []),
    ...refusals('busy'),
  ];
}

const notable = (kind: Advice['kind'], count: number, all: number): Advice[] =>
  count >= Math.max(notableMin, all * notableShare) ? [{ kind, count }] : [];

/** An item that ran out only until its unpaid units came back needs no more units. */
const stayedSoldOut = (item: Item): item is Item & { soldOutAfterMs: number } =>
  item.soldOutAfterMs !== null && item.left <= item.units * notableShare;

function soldOut(items: readonly Item[], refused: number): Advice[] {
  const gone = items.filter(stayedSoldOut);
  const isAll = items.length > 1 && gone.length === items.length;
  const afterMs = gone.reduce((last, item) => Math.max(last, item.soldOutAfterMs), 0);
  const named = gone
    .filter(({ missed }) => !isAll || missed > 0)
    .toSorted((a, b) => b.missed - a.missed || a.soldOutAfterMs - b.soldOutAfterMs)
    .slice(0, itemsNamedMax)
    .map((item): Advice => ({
      kind: 'item-sold-out',
      itemId: item.itemId,
      afterMs: item.soldOutAfterMs,
      count: item.missed,
    }));
  return isAll ? [{ kind: 'all-sold-out', afterMs, count: refused }, ...named] : named;
}

function unsold(items: readonly Item[]): Advice[] {
  const sum = (name: 'left' | 'units'): number => items.reduce((all, item) => all + item[name], 0);
  const [most] = items.toSorted((a, b) => b.left - a.left);
  if (!most || sum('left') <= sum('units') * notableShare) return [];
  return [{ kind: 'unsold', count: sum('left'), ...(items.length > 1 && { itemId: most.itemId }) }];
}

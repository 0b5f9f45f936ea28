import type { Place } from '../queue/place.js';
import { returningUnits } from '../session/sale-view.js';
import type { QueueEntry, Sale, SaleItem } from '../types.js';

/** Where a queue entry stands after some of its items have sold out. */
export interface Prospects {
  /** The IDs of the items that it is waiting for. */
  missing: string[];
  /** `restock`: even all unpaid units couldn't fill the entry. Null if it isn't short of units, or another wave is coming. */
  chance: 'some' | 'low' | 'restock' | null;
}

type Cart = Pick<QueueEntry, 'items' | 'allowPartial' | 'essentialItemIds' | 'extraItemIds'>;
type Stock = Pick<SaleItem, 'id' | 'remaining' | 'unpaid' | 'dueAfterClose' | 'nextUnitsAt'>;

/** Applies the rule of the waitlist's email to the stock that a page has, so that both give the same chances. */
export function prospectsOf(
  entry: Cart,
  place: Pick<Place, 'items'>,
  sale: Pick<Sale, 'payment'> & { items: readonly Stock[] },
): Prospects {
  const wanted = entry.items.map(({ itemId, quantity }) => {
    const stock = sale.items.find(({ id }) => id === itemId);
    const { remaining = 0, nextUnitsAt } = stock ?? {};
    const ahead = place.items?.find((one) => one.itemId === itemId)?.ahead ?? 0;
    // Orders that are paid at pickup don't expire while the queue is served.
    const unpaid = stock && sale.payment !== 'at-pickup' ? returningUnits(stock) : 0;
    return { itemId, quantity, remaining, unpaid, nextUnitsAt, ahead };
  });
  type Count = (item: (typeof wanted)[number]) => number;
  const fills = (count: Count): boolean =>
    canOrder(
      entry,
      wanted.flatMap((item) => (count(item) >= item.quantity ? item.itemId : [])),
    );

  const left: Count = fills(({ remaining }) => remaining)
    ? ({ remaining, ahead }) => remaining - ahead
    : ({ remaining }) => remaining;
  const short = wanted.filter((item) => left(item) < item.quantity);
  const missing = short.map(({ itemId }) => itemId);
  if (fills(left) || short.some(({ nextUnitsAt }) => nextUnitsAt)) return { missing, chance: null };
  // Most winners pay, so at best half of the unpaid units come back.
  if (fills((item) => Math.max(left(item), item.remaining + Math.ceil(item.unpaid / 2) - item.ahead)))
    return { missing, chance: 'some' };
  return { missing, chance: fills(({ remaining, unpaid }) => remaining + unpaid) ? 'low' : 'restock' };
}

/** Whether the queue would place an order for just these items. */
function canOrder({ items, allowPartial, essentialItemIds = [], extraItemIds = [] }: Cart, part: string[]): boolean {
  if (!allowPartial) return part.length === items.length;
  return essentialItemIds.every((id) => part.includes(id)) && part.some((id) => !extraItemIds.includes(id));
}

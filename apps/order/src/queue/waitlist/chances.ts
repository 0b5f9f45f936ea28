import type { ItemSupply, Prospects } from '@floodgate/contracts';
import { Allocation, type Cart } from '../dispatch/allocation.js';

/** Whether the dispatcher would give this cart an order from these units. */
export const canFill = (cart: Cart, units: Map<string, number>): boolean => new Allocation(units).partOf(cart) !== null;

/** What a cart is missing, and how likely it is to be filled. Null if it is about to win, or if none of its items has sold out. */
export function chancesOf(
  cart: Cart,
  supply: readonly ItemSupply[],
  aheadFor: (itemId: string) => number,
): Pick<Prospects, 'chance' | 'missing'> | null {
  const wanted = cart.items.flatMap(({ itemId, quantity }) => {
    const item = supply.find((one) => one.itemId === itemId);
    return item ? { ...item, quantity, ahead: aheadFor(itemId) } : [];
  });
  type Count = (item: Prospects['missing'][number]) => number;
  const fills = (count: Count): boolean => canFill(cart, new Map(wanted.map((item) => [item.itemId, count(item)])));

  // Free units that would fill the cart have only just returned, and go to those ahead first.
  const left: Count = fills(({ free }) => free) ? ({ free, ahead }) => free - ahead : ({ free }) => free;
  const missing = wanted.filter((item) => left(item) < item.quantity);
  if (missing.length === 0 || fills(left)) return null;

  // Any number of leftovers may come. Most winners pay, so at best half of the unpaid units come back. The client's `prospectsOf` follows the same rule.
  const likely: Count = (item) =>
    item.leftoversAtMs
      ? Infinity
      : Math.max(left(item), item.free + item.inWaves + Math.ceil(item.unpaid / 2) - item.ahead);
  if (fills(likely)) return { chance: 'some', missing };
  return { chance: fills(({ free, inWaves, unpaid }) => free + inWaves + unpaid) ? 'low' : 'restock', missing };
}

import { isDeepStrictEqual } from 'node:util';
import {
  because,
  itemLimitOf,
  productLimitsOf,
  type Cause,
  type ProductLimit,
  type StockCheck,
} from '@floodgate/contracts';
import { idOfItem, type Sale } from '../sale.js';
import { named } from './item-names.js';

/**
 * Compares the limits of the sale with those in the order service's copy, which are enforced. Before the first arming there is no copy to
 * compare.
 */
export function limitError(sale: Sale, stock: StockCheck | null): Cause | null {
  const copy = stock?.copy;
  if (!copy) return null;
  const { perAccount = null, perIp = null, unpaidReservations = null } = sale.limits;
  if (copy.perAccount !== perAccount || copy.perIp !== perIp || (copy.unpaidMax ?? null) !== unpaidReservations)
    return 'sale-limits-not-enforced';
  if (!isDeepStrictEqual(copy.productLimits ?? [], limitsOfProducts(sale))) return 'product-limits-not-enforced';
  const enforced = new Map(copy.items.map((item) => [item.itemId, item.perAccount]));
  const items = named(
    sale,
    sale.items.filter((item) => enforced.get(idOfItem(sale, item)) !== itemLimitOf(item)),
  );
  return items && because('item-limits-not-enforced', items);
}

export function enforcedLimits(sale: Sale): string {
  const { perAccount, perIp, attemptsPerMinute } = sale.limits;
  const ofSale = `Per account ${perAccount ?? 'without limit'}, per address ${perIp ?? 'without limit'}; ${attemptsPerMinute ?? 'any number of'} attempts per minute.`;
  const products = limitsOfProducts(sale).length;
  return products === 0 ? ofSale : `${ofSale} Products with a limit over all their variants: ${products}.`;
}

const limitsOfProducts = (sale: Sale): ProductLimit[] =>
  productLimitsOf(sale.items.map((item) => ({ ...item, itemId: idOfItem(sale, item) })));

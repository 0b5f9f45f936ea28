import { because, type Cause } from '@floodgate/contracts';
import type { SaleItem } from '../sale.js';
import { keptItems } from './changed-fields.js';

/**
 * Says why a change of an approved sale does not fit the limits of its products, or returns null. A limit counts the variants that
 * were approved together, so a product with a limit can get another name, but no item can move into it or out of it.
 */
export function regroupingError(before: readonly SaleItem[], after: readonly SaleItem[]): Cause | null {
  const kept = keptItems(before, after);
  const had = variantsByItem(kept.map((item) => item.before));
  const has = variantsByItem(kept.map((item) => item.after));
  const moved = kept.find((item, at) => {
    const isLimited = item.after.productLimit !== undefined || item.before.productLimit !== undefined;
    // If two variants change places, one of them has another first variant afterwards.
    return isLimited && (had[at]!.length !== has[at]!.length || had[at]![0]!.skuId !== has[at]![0]!.skuId);
  });
  if (moved) return because('variants-fixed', { skuId: moved.after.skuId });
  // Variants may have moved while a proposed limit waited for its approval.
  const products = variantsByItem(after);
  const odd = after.find((item, at) => item.productLimit !== products[at]![0]!.productLimit);
  return odd ? because('variant-limits-would-differ', { skuId: odd.skuId }) : null;
}

/** For each item, all items of its product. */
function variantsByItem(items: readonly SaleItem[]): SaleItem[][] {
  const products = Map.groupBy(items, (item) => item.product ?? item);
  return items.map((item) => products.get(item.product ?? item)!);
}

import { because, type Cause } from '@floodgate/contracts';
import type { SaleItem } from '../sale.js';

/**
 * Says why a change of an approved sale does not fit the limits of its products, or returns null. A limit counts the variants that
 * were approved together, so a product with a limit can get another name, but no other variants.
 * @param after the same items in the same order, after the change
 */
export function regroupingError(before: readonly SaleItem[], after: readonly SaleItem[]): Cause | null {
  const had = variantsByItem(before);
  const has = variantsByItem(after);
  const moved = after.find((item, at) => {
    const isLimited = item.productLimit !== undefined || before[at]!.productLimit !== undefined;
    // If two variants change places, one of them has another first variant afterwards.
    return isLimited && (had[at]!.length !== has[at]!.length || had[at]![0]!.skuId !== has[at]![0]!.skuId);
  });
  if (moved) return because('variants-fixed', { skuId: moved.skuId });
  // Variants may have moved while a proposed limit waited for its approval.
  const odd = after.find((item, at) => item.productLimit !== has[at]![0]!.productLimit);
  return odd ? because('variant-limits-would-differ', { skuId: odd.skuId }) : null;
}

/** For each item, all items of its product. */
function variantsByItem(items: readonly SaleItem[]): SaleItem[][] {
  const products = Map.groupBy(items, (item) => item.product ?? item);
  return items.map((item) => products.get(item.product ?? item)!);
}

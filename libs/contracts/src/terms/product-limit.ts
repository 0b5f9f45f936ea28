import { z } from 'zod';

/** One person may have `limit` units of these items together. They are the variants of one product. */
export const productLimitSchema = z.object({ limit: z.int().min(1), itemIds: z.array(z.string()).min(1) });
export type ProductLimit = z.infer<typeof productLimitSchema>;

interface LimitedItem {
  product?: string | undefined;
  perAccount: number | null;
  productLimit?: number | undefined;
}

/** The products that have a limit over their variants, in the order of the items. */
export function productLimitsOf(items: readonly (LimitedItem & { itemId: string })[]): ProductLimit[] {
  const limited = items.filter(({ product, productLimit }) => product !== undefined && productLimit !== undefined);
  return [...Map.groupBy(limited, ({ product }) => product).values()].map((variants) => ({
    limit: variants[0]!.productLimit!,
    itemIds: variants.map(({ itemId }) => itemId),
  }));
}

/**
 * The limit that is enforced for one item: its own, or that of its product if this is lower. Redis and Postgres count a person's
 * units only for items with a limit, and add up these counts for a product.
 */
export function itemLimitOf({ perAccount, productLimit }: LimitedItem): number | null {
  return productLimit === undefined ? perAccount : Math.min(perAccount ?? productLimit, productLimit);
}

import { itemLimitOf, laterWaves, productLimitsOf, unitsOfWaves, type SaleDocument } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';

/** Writes the items of a sale's copy. Their limits never change afterwards, and neither do the variants that share one or the extras. */
export async function copyItems(tx: Transaction, sale: SaleDocument): Promise<void> {
  const items = sale.items.map((item) => {
    const later = laterWaves(item.waves);
    return { ...item, later: later.length > 0 ? JSON.stringify(later) : null, laterUnits: unitsOfWaves(later) };
  });
  const products = new Map(
    productLimitsOf(sale.items).flatMap(({ limit, itemIds }, at) =>
      itemIds.map((itemId) => [itemId, { number: at + 1, limit }] as const),
    ),
  );
  await tx.query(
    `INSERT INTO sale_item (sale_id, item_id, item_no, sku_id, title, image_url, kind, price, list_price, quota,
       per_account, later_waves, later_units, tax_rate, options, product_no, product_limit, is_extra)
       SELECT $1, i.* FROM unnest($2::text[], $3::int[], $4::text[], $5::text[], $6::text[], $7::text[], $8::bigint[],
         $9::bigint[], $10::int[], $11::int[], $12::jsonb[], $13::int[], $14::float8[], $15::jsonb[], $16::int[],
         $17::int[], $18::boolean[]) AS i`,
    [
      sale.saleId,
      items.map((i) => i.itemId),
      items.map((_, at) => at + 1),
      items.map((i) => i.skuId),
      items.map((i) => i.title),
      items.map((i) => i.imageUrl),
      items.map((i) => i.kind),
      items.map((i) => i.price),
      items.map((i) => i.listPrice),
      items.map((i) => i.quota - i.laterUnits),
      items.map(itemLimitOf),
      items.map((i) => i.later),
      items.map((i) => i.laterUnits),
      items.map((i) => i.taxRate ?? null),
      items.map((i) => (i.options ? JSON.stringify(i.options) : null)),
      items.map((i) => products.get(i.itemId)?.number ?? null),
      items.map((i) => products.get(i.itemId)?.limit ?? null),
      items.map((i) => i.extra ?? false),
    ],
  );
}

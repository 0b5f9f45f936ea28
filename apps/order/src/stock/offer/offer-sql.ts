/*
 * What the buyer of an order saw, as SQL. `order` is the alias of a row with the columns of `orders`. The order names its version of the
 * offer by a time, and gets the last row that applied then. Without such a row, it gets what the sale was copied with. Subqueries look up
 * each row by its key: with a join, Postgres may read all items of a new sale.
 */

const offeredAtSql = (order: string): string => `coalesce(${order}.offered_at, ${order}.reserved_at)`;

/** The title of the order's sale. */
export const saleTitleSql = (order: string): string => `coalesce(
  (SELECT title FROM offer_title WHERE sale_id = ${order}.sale_id AND from_at <= ${offeredAtSql(order)} ORDER BY version DESC LIMIT 1),
  (SELECT title FROM sale WHERE sale_id = ${order}.sale_id))`;

/** A table with the `title`, `options` and `image_url` of an item. It has no row if the sale has no such item. */
export const wordingSql = (order: string, itemId: string): string => `(
  SELECT version, title, options, image_url FROM offer_item
    WHERE sale_id = ${order}.sale_id AND item_id = ${itemId} AND from_at <= coalesce(${order}.named_at, ${offeredAtSql(order)})
  UNION ALL SELECT 0, title, options, image_url FROM sale_item WHERE sale_id = ${order}.sale_id AND item_id = ${itemId}
  ORDER BY version DESC LIMIT 1)`;

/** The price of one unit, in minor units. It must have the same rule as `priceAt`, which gives a new order its amount. */
export const unitPriceSql = (order: string, itemId: string): string => `coalesce(
  (SELECT price FROM offer_price WHERE sale_id = ${order}.sale_id AND item_id = ${itemId} AND known_at <= ${order}.created_at
    AND from_at <= coalesce(${order}.priced_at, ${order}.reserved_at) ORDER BY version DESC LIMIT 1),
  (SELECT price FROM sale_item WHERE sale_id = ${order}.sale_id AND item_id = ${itemId}))`;

/** The country of delivery, or null. Only orders of sales with `countryTaxRates` have one. */
export const countrySql = (order: string): string =>
  `(SELECT country FROM order_country WHERE sale_id = ${order}.sale_id AND rid = ${order}.rid)`;

/** The {@link PricedOrderLine}s of the order, as jsonb. */
export const pricedLinesSql = (order: string): string => `(
  SELECT jsonb_agg(jsonb_build_object('itemId', ordered.item->'itemId', 'quantity', ordered.item->'quantity', 'kind', offered.kind,
      'price', ${unitPriceSql(order, `ordered.item->>'itemId'`)}, 'taxRate', offered.tax_rate) ORDER BY ordered.place)
  FROM jsonb_array_elements(${order}.items) WITH ORDINALITY AS ordered (item, place),
    LATERAL (SELECT kind, tax_rate FROM sale_item
      WHERE sale_id = ${order}.sale_id AND item_id = ordered.item->>'itemId' OFFSET 0) AS offered)`;

/** Units of one item in an order. `price` is that of one unit, in minor units. `taxRate` null: nothing is said about tax. */
export interface PricedOrderLine {
  itemId: string;
  quantity: number;
  kind: 'goods' | 'voucher';
  price: number;
  taxRate: number | null;
}

/** The `ShopTerms`, as jsonb. Null if there were none, and for the version without a time that an upgrade has found. */
export const termsSql = (order: string, merchantId: string): string => `(
  SELECT terms FROM offer_terms WHERE merchant_id = ${merchantId} AND from_at > to_timestamp(0) AND from_at <= ${offeredAtSql(order)}
  ORDER BY from_at DESC LIMIT 1)`;

/** The `Seller`, as jsonb. If the merchant had no profile yet, it is the first one. Null: the merchant has never had one. */
export const sellerSql = (order: string): string => `(
  SELECT coalesce(
    (SELECT seller FROM offer_seller WHERE merchant_id = sold.merchant_id
      ORDER BY from_at > ${offeredAtSql(order)}, greatest(from_at - ${offeredAtSql(order)}, ${offeredAtSql(order)} - from_at) LIMIT 1),
    CASE WHEN sold.shop_name IS NOT NULL THEN jsonb_build_object('name', sold.shop_name) END)
  FROM sale sold WHERE sold.sale_id = ${order}.sale_id)`;

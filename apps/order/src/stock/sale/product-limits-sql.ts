/**
 * The limits of a sale's products as JSON, `ProductLimit[]`. NULL if it has none.
 * @param saleId an SQL expression
 */
export const productLimitsSql = (saleId: string): string =>
  `(SELECT json_agg(product ORDER BY product_no) FROM (
      SELECT product_no, json_build_object('limit', min(product_limit), 'itemIds', json_agg(item_id ORDER BY item_no)) AS product
      FROM sale_item WHERE sale_id = ${saleId} AND product_no IS NOT NULL GROUP BY product_no) AS products)`;

/** No provider shows more, and an order can have 20 items with long titles. */
const descriptionLengthMax = 200;
/**
 * The items `g` of the order `o`, each with its `place` in the order. A subquery looks up each title by its key: with a join, Postgres
 * may read all items of a new sale.
 */
export const goodsSql = `(SELECT e.place, (e.item->>'quantity')::int AS quantity,
    (SELECT title FROM sale_item WHERE sale_id = o.sale_id AND item_id = e.item->>'itemId') AS title
  FROM jsonb_array_elements(o.items) WITH ORDINALITY AS e (item, place)) AS g`;
/** The shop of the order `o`. Null: the merchant had no profile when the sale was armed. */
export const shopNameSql = '(SELECT shop_name FROM sale WHERE sale_id = o.sale_id)';
/**
 * The description of the new payment `n`, such as `Hearth & Home: Lamp ×2, Mug`. The payment stores it, because providers refuse a
 * repeated call with another text.
 */
export const descriptionSql = `(SELECT left(concat_ws(': ', ${shopNameSql},
    (SELECT string_agg(g.title || CASE WHEN g.quantity > 1 THEN ' ×' || g.quantity ELSE '' END, ', ' ORDER BY g.place) FROM ${goodsSql})), ${descriptionLengthMax})
  FROM orders o WHERE o.sale_id = n.sale_id AND o.rid = n.rid)`;
//# sourceMappingURL=payment-description.js.map

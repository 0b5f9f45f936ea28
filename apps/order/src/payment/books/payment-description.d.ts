/**
 * The items `g` of the order `o`, each with its `place` in the order. A subquery looks up each title by its key: with a join, Postgres
 * may read all items of a new sale.
 */
export declare const goodsSql =
  "(SELECT e.place, (e.item->>'quantity')::int AS quantity,\n    (SELECT title FROM sale_item WHERE sale_id = o.sale_id AND item_id = e.item->>'itemId') AS title\n  FROM jsonb_array_elements(o.items) WITH ORDINALITY AS e (item, place)) AS g";
/** The shop of the order `o`. Null: the merchant had no profile when the sale was armed. */
export declare const shopNameSql = '(SELECT shop_name FROM sale WHERE sale_id = o.sale_id)';
/**
 * The description of the new payment `n`, such as `Hearth & Home: Lamp ×2, Mug`. The payment stores it, because providers refuse a
 * repeated call with another text.
 */
export declare const descriptionSql =
  "(SELECT left(concat_ws(': ', (SELECT shop_name FROM sale WHERE sale_id = o.sale_id),\n    (SELECT string_agg(g.title || CASE WHEN g.quantity > 1 THEN ' \u00D7' || g.quantity ELSE '' END, ', ' ORDER BY g.place) FROM (SELECT e.place, (e.item->>'quantity')::int AS quantity,\n    (SELECT title FROM sale_item WHERE sale_id = o.sale_id AND item_id = e.item->>'itemId') AS title\n  FROM jsonb_array_elements(o.items) WITH ORDINALITY AS e (item, place)) AS g)), 200)\n  FROM orders o WHERE o.sale_id = n.sale_id AND o.rid = n.rid)";
//# sourceMappingURL=payment-description.d.ts.map

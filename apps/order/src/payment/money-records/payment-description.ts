import { sellerSql, wordingSql } from '../../stock/offer/offer-sql.js';

/** No provider shows more, and an order can have 20 items with long titles. */
const descriptionLengthMax = 200;

/** The items `g` in the offer of the order `o`, each with its `place` in the order. */
export const goodsSql = `(SELECT e.place, (e.item->>'quantity')::int AS quantity,
    (SELECT title FROM ${wordingSql('o', `e.item->>'itemId'`)} AS wording) AS title
  FROM jsonb_array_elements(o.items) WITH ORDINALITY AS e (item, place)) AS g`;

/** The shop in the offer of the order `o`. Null: the merchant has no profile. */
export const shopNameSql = `(${sellerSql('o')}->>'name')`;

/**
 * The description of the new payment `n`, such as `Hearth & Home: Lamp ×2, Mug`. The payment stores it, because providers refuse a
 * repeated call with another text.
 */
export const descriptionSql = `(SELECT left(concat_ws(': ', ${shopNameSql},
    (SELECT string_agg(g.title || CASE WHEN g.quantity > 1 THEN ' ×' || g.quantity ELSE '' END, ', ' ORDER BY g.place)
      FROM ${goodsSql})), ${descriptionLengthMax})
  FROM orders o WHERE o.sale_id = n.sale_id AND o.rid = n.rid)`;

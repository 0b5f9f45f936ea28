import { shippingFee, type Shipping } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';

/** Orders with the same kind and the same money. `rid` is one of them. */
interface OrderGroup {
  rid: string;
  count: number;
  /** `goods` if the orders have any: it sorts before `voucher`. */
  kind: 'goods' | 'voucher';
  subtotal: number;
  fee: number | null;
}

/** The orders whose fee is not the one of the sale's terms, or was refunded more than once. For people. */
export async function shippingFaults(tx: Transaction, saleId: string, shipping: Shipping): Promise<string[]> {
  const groups = await tx.query<OrderGroup>(
    `SELECT min(o.rid) AS rid, count(*)::int AS count, (o.amount - coalesce(o.shipping, 0))::float8 AS subtotal, o.shipping::float8 AS fee,
       (SELECT min(s.kind) FROM jsonb_to_recordset(o.items) AS i ("itemId" text),
         LATERAL (SELECT kind FROM sale_item WHERE sale_id = $1 AND item_id = i."itemId" OFFSET 0) AS s) AS kind
     FROM orders o WHERE o.sale_id = $1 AND o.pay_by IS NOT NULL GROUP BY 3, 4, 5 ORDER BY 1`,
    [saleId],
  );
  const wrong = groups.flatMap(({ rid, count, kind, subtotal, fee }) => {
    const due = shippingFee(shipping, [{ kind, price: subtotal, quantity: 1 }]);
    const others = count > 1 ? ` and ${count - 1} more` : '';
    return fee === due ? [] : [`${rid}${others}: the shipping fee is ${fee ?? 'none'}, by the terms ${due ?? 'none'}`];
  });
  const refunded = await tx.query<{ text: string }>(
    `SELECT format('%s: %s of a shipping fee of %s were refunded, in %s refunds', o.rid, r.amount, coalesce(o.shipping, 0), r.count) AS text
     FROM (SELECT rid, sum(shipping) AS amount, count(*) AS count FROM refund WHERE sale_id = $1 AND shipping IS NOT NULL GROUP BY rid) AS r
       JOIN LATERAL (SELECT * FROM orders WHERE sale_id = $1 AND rid = r.rid OFFSET 0) AS o ON true
     WHERE r.count > 1 OR r.amount > coalesce(o.shipping, 0) LIMIT 20`,
    [saleId],
  );
  return [...wrong, ...refunded.map(({ text }) => text)];
}

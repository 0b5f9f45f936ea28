import type { RequestOf, View } from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import { owesSql } from '../../purchase/order/order-lines-sql.js';

interface HeldOrder {
  rid: string;
  hold: View.OrderHold;
}

/**
 * The one definition of an order on hold, which documents, lists and shipping all follow. A lost dispute can be slightly smaller than its
 * payment because of exchange rates, so the order may go on with almost no money.
 */
export const readHeldOrders = (
  from: Database | Transaction,
  { merchantId, rids }: RequestOf<'find-held-orders'>,
): Promise<HeldOrder[]> =>
  from.query<HeldOrder>({
    name: 'held-orders',
    text: `SELECT p.rid, 'dispute' AS hold FROM dispute d
      JOIN LATERAL (SELECT * FROM payment WHERE payment_id = d.payment_id OFFSET 0) AS p ON true JOIN sale s USING (sale_id)
      JOIN LATERAL (SELECT * FROM orders WHERE sale_id = p.sale_id AND rid = p.rid OFFSET 0) AS o ON true
      WHERE d.state <> 'won' AND p.pays AND o.state <> 'CLOSED'
        AND CASE d.state WHEN 'lost' THEN ${owesSql} ELSE p.state = 'CAPTURED' END
        AND ($1::text IS NULL OR s.merchant_id = $1) AND ($2::text[] IS NULL OR p.rid = ANY ($2))`,
    values: [merchantId ?? null, rids ? texts(rids) : null],
  });

/** The field `hold` of each of these orders, to spread into a response. */
export async function holdFieldsOf(
  from: Database | Transaction,
  rids: string[],
): Promise<(rid: string) => Partial<Pick<HeldOrder, 'hold'>>> {
  const holds = new Map((await readHeldOrders(from, { rids })).map(({ rid, hold }) => [rid, { hold }]));
  return (rid) => holds.get(rid) ?? {};
}

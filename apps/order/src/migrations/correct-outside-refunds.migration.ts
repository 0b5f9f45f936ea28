import type { Migration } from '@floodgate/platform';

/** Refunds of money that shops took are in the shops' book, also if staff settled them, and none asks for more than the buyer paid. */
export const correctOutsideRefunds: Migration = {
  name: 'CorrectOutsideRefunds1771000058201',
  sql: `
      CREATE TEMPORARY TABLE settled ON COMMIT DROP AS
        SELECT r.payment_id, r.number, r.amount, r.updated_at,
          'refund.' || r.payment_id || CASE r.number WHEN 0 THEN '' ELSE '~' || r.number END AS id
        FROM refund r JOIN outside_money USING (payment_id) WHERE r.settled_by IS NOT NULL;
      UPDATE outside_money m SET returned = least(m.amount, m.returned + s.amount), refunds = m.refunds || s.ids, returned_at = s.at
        FROM (SELECT s.payment_id, sum(s.amount) AS amount, array_agg(s.id) AS ids, max(s.updated_at) AS at
          FROM settled s JOIN outside_money b USING (payment_id) WHERE s.id <> ALL (b.refunds) GROUP BY 1) AS s
        WHERE m.payment_id = s.payment_id AND m.returned < m.amount;
      -- A payment that pays no order has no order whose end would mark it.
      UPDATE payment p SET state = 'REFUNDED' WHERE p.payment_id IN (SELECT payment_id FROM refund WHERE settled_by IS NOT NULL)
        AND p.state = 'CAPTURED' AND (NOT p.pays OR p.provider = 'outside')
        AND (SELECT sum(amount) FROM refund WHERE payment_id = p.payment_id AND state = 'DONE') >= p.amount;
      UPDATE refund r SET settled_by = NULL FROM settled s WHERE (r.payment_id, r.number) = (s.payment_id, s.number);

      UPDATE refund r SET amount = least(r.amount, greatest(0, (m.paid->>'amount')::bigint
          - (SELECT coalesce(sum(amount), 0) FROM refund WHERE payment_id = r.payment_id AND number < r.number)))
        FROM outside_money m WHERE m.payment_id = r.payment_id AND r.state = 'WAITING' AND m.paid->>'currency' = m.currency;
    `,
};

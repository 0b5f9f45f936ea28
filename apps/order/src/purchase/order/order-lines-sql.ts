import { stateIs } from '@floodgate/platform';
import { moneySql } from '../money/payment-money.js';

/* SQL for statements that filter or sum many orders. Each fragment needs the table `orders` with the alias o. */

const isLiveSql = `o.state IN ('PAID', 'FULFILLED')`;

/** The moves of the order. OFFSET 0 makes Postgres look them up by their key. */
export const movesSql = '(SELECT * FROM order_move WHERE sale_id = o.sale_id AND rid = o.rid OFFSET 0)';

/** The `item_id` of each code that the buyer has and can still redeem. */
export const unusedCodesSql = `(SELECT p.item_id FROM code c JOIN code_pool p USING (pool_id)
    WHERE c.owner = o.rid AND c.state = 'ISSUED' OFFSET 0)`;

/**
 * The same rule as `linesOf`, as a subquery with a row for each item: `item_id`, `kind`, `ordered`, `out`, `dropped`,
 * `owed`, `refunded`, `issued`. Use it as `CROSS JOIN LATERAL ${orderLinesSql} AS l`.
 */
export const orderLinesSql = `(
  SELECT n."itemId" AS item_id, coalesce(i.kind, 'goods') AS kind, n.quantity AS ordered, m.out, d.dropped,
    CASE WHEN ${isLiveSql} THEN n.quantity - m.out - d.dropped ELSE 0 END AS owed, m.refunded,
    CASE WHEN i.kind = 'voucher' THEN m.out + (SELECT count(*)::int FROM ${unusedCodesSql} AS u
      WHERE u.item_id = n."itemId") ELSE 0 END AS issued
  FROM ROWS FROM (jsonb_to_recordset(o.items) AS ("itemId" text, quantity int)) AS n
  LEFT JOIN LATERAL (SELECT kind FROM sale_item WHERE sale_id = o.sale_id AND item_id = n."itemId" OFFSET 0) AS i ON true
  CROSS JOIN LATERAL (
    SELECT coalesce(sum(CASE v.kind WHEN 'out' THEN v.quantity WHEN 'undone' THEN -v.quantity END), 0)::int AS out,
      coalesce(sum(v.quantity) FILTER (WHERE v.kind = 'dropped'), 0)::int AS dropped,
      coalesce(sum(v.quantity) FILTER (WHERE v.cause = 'refund'), 0)::int AS refunded
    FROM ${movesSql} AS v WHERE v.item_id = n."itemId") AS m
  CROSS JOIN LATERAL (
    SELECT least(n.quantity - m.out, CASE WHEN ${isLiveSql} THEN m.dropped WHEN o.paid_at IS NOT NULL THEN n.quantity
      ELSE units_of(o.missing, n."itemId") END) AS dropped) AS d)`;

/** Whether the order has a line `l` that meets the condition. */
export const hasOrderLineSql = (condition: string): string =>
  `EXISTS (SELECT FROM ${orderLinesSql} AS l WHERE ${condition})`;

/** Whether the buyer still waits for goods, or has a voucher that is not used. */
export const owesSql = `(${isLiveSql} AND ${hasOrderLineSql('l.owed > 0')})`;

/**
 * Whether all money of the payment `p` goes back in parts, because staff have refunded by item everything that cost
 * something, and the shipping fee. The order then goes on with its other units, also when the payment is REFUNDED.
 */
export const isRefundedByItemSql = `(EXISTS (SELECT FROM refund r WHERE r.payment_id = p.payment_id AND r.is_part
      AND (r.items IS NOT NULL OR r.shipping IS NOT NULL))
  AND EXISTS (SELECT FROM (SELECT) AS one JOIN ${moneySql} WHERE m.parts >= m.taken))`;

/** Whether a payment, a refund or a late payment of the order is under way. */
export const moneyWaitsSql = `(o.state = 'REFUNDING' OR EXISTS (SELECT FROM payment p WHERE p.sale_id = o.sale_id AND p.rid = o.rid
  AND (p.state IN ('STARTING', 'OPEN') OR EXISTS (SELECT FROM refund r WHERE r.payment_id = p.payment_id AND ${stateIs('r.state', 'WAITING')} OFFSET 0)
    OR EXISTS (SELECT FROM reacquisition q WHERE q.payment_id = p.payment_id AND q.state = 'WAITING'))))`;

/** The withdrawals that the buyer of the order has declared. */
export const buyerWithdrawalsSql =
  '(SELECT * FROM buyer_withdrawal WHERE sale_id = o.sale_id AND rid = o.rid OFFSET 0)';

/** Whether the buyer has withdrawn, and waits for a refund or a response. */
export const hasOpenBuyerWithdrawalSql = `(${isLiveSql}
  AND EXISTS (SELECT FROM ${buyerWithdrawalsSql} AS w WHERE w.answered_at IS NULL AND w.refunded_at IS NULL))`;

/** Whether nothing more has to happen to the order: nothing is owed, no code is unused, and no money or withdrawal waits. */
export const isFinishedSql = `(o.state IN ('PAID', 'FULFILLED', 'CLOSED') AND NOT ${moneyWaitsSql} AND NOT ${owesSql}
  AND NOT ${hasOpenBuyerWithdrawalSql})`;

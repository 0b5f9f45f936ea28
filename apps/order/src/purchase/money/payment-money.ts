import type { PaymentFacts } from '@floodgate/contracts';

/** The money of one payment, in minor units. An order's money follows from that of the payment that pays for it. */
export interface PaymentMoney extends PaymentFacts {
  /** Of `returned`: what staff gave back without the provider, so that the provider's statement does not have it. */
  byStaff: number;
  /** Of `returned` and `waiting`: the refunds that did not end the order. */
  parts: number;
  /** Of `parts`: all but the chargebacks. */
  refundedParts: number;
  /** Of `returned`: what the buyer's bank took back in lost disputes. */
  chargedBack: number;
  /** What the bank gave back to the merchant by reversing chargebacks. It no longer counts as `returned`. */
  reinstated: number;
}

/** What the buyer paid with the payment `p`. A shop's amount in another currency is worth the price. */
export const takenSql = `CASE WHEN p.state NOT IN ('CAPTURED', 'REFUNDED') THEN 0 WHEN p.provider <> 'outside' THEN p.amount ELSE coalesce(
  (SELECT (paid->>'amount')::bigint FROM outside_money WHERE payment_id = p.payment_id AND paid->>'currency' = p.currency), p.amount) END`;

const sumWhere = (condition: string): string => `coalesce(sum(f.amount) FILTER (WHERE ${condition}), 0)::bigint`;

/**
 * The only place that adds up refunds. Join it to `payment p`: `m` then has the fields of {@link PaymentMoney}, and `next`, the number of
 * the next refund.
 */
export const moneySql = `LATERAL (SELECT (${takenSql})::bigint AS taken, ${sumWhere(`f.state = 'DONE'`)} AS returned,
    ${sumWhere(`f.state = 'WAITING'`)} AS waiting, ${sumWhere('f.settled_by IS NOT NULL')} AS "byStaff", ${sumWhere('f.is_part')} AS parts,
    ${sumWhere('f.is_part AND NOT f.is_chargeback')} AS "refundedParts", ${sumWhere('f.is_chargeback')} AS "chargedBack",
    coalesce(sum(f.reinstated), 0)::bigint AS reinstated,
    ${sumWhere('f.items IS NULL AND f.shipping IS NULL')} AS "plainRefunds", coalesce(max(f.number) + 1, 0) AS next
    FROM refund f WHERE f.payment_id = p.payment_id) AS m ON true`;
export const moneyColumns = `m.taken, m.returned, m.waiting, m."byStaff", m.parts, m."refundedParts", m."chargedBack", m.reinstated,
  m."plainRefunds"`;

/**
 * The payment `p` that pays the order `o`. Postgres looks it up by its key because of OFFSET 0. With a plain join it may compare every
 * payment of a new sale with every order, because it expects the sale to have one.
 */
export const payingPaymentSql = `LATERAL (SELECT * FROM payment WHERE sale_id = o.sale_id AND rid = o.rid AND pays OFFSET 0) AS p ON true`;

/** What the provider's statement must have as captured. A shop's statement has the price, or what the shop took if that is more. */
export const capturedInStatementSql = 'greatest(p.amount, m.taken)';

/**
 * What the provider's statement must have as returned. Once all is back, a shop's statement has all that it captured,
 * also after a discount.
 */
export const returnedInStatementSql = `CASE WHEN p.provider = 'outside'
    AND p.state = 'REFUNDED' THEN ${capturedInStatementSql} ELSE m.returned - m."byStaff" END`;

/** The public id of a refund (`refundIdOf`) in SQL, for `refund` with the alias r. */
export const refundIdSql = `CASE r.number WHEN 0 THEN r.payment_id ELSE r.payment_id || '~' || r.number END`;

/** What a shop took for the payment of the refund `r`, if that was in another currency than the order's. */
const foreignPaymentSql = `SELECT (paid->>'amount')::numeric AS paid, paid->>'currency' AS currency, amount AS price
  FROM outside_money WHERE payment_id = r.payment_id AND paid->>'currency' <> currency`;

/**
 * The refund `r` as `Money`, in the currency in which the buyer gets it. Of a payment in another currency, a part returns its share, and the
 * last refund returns all that the parts have left.
 */
export const refundMoneySql = `coalesce(r.paid,
  (SELECT jsonb_build_object('currency', s.currency, 'amount', CASE WHEN r.is_part THEN round(r.amount * s.paid / s.price)
      ELSE greatest(0, s.paid - (SELECT coalesce(sum(CASE WHEN f.paid->>'currency' = s.currency THEN (f.paid->>'amount')::numeric
        ELSE round(f.amount * s.paid / s.price) END), 0) FROM refund f WHERE f.payment_id = r.payment_id AND f.number <> r.number)) END)
    FROM (${foreignPaymentSql}) AS s),
  jsonb_build_object('amount', r.amount, 'currency', r.currency))`;

import { chargeKinds, chargeName, priceOf, type ChargeAmounts, type ChargeTerms } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { chargeColumn, chargeColumnsSql } from '../../common/charges-sql.js';
import { pricedLinesSql, type PricedOrderLine } from '../../stock/offer/offer-sql.js';

/** Orders with the same lines and the same charges. `rid` is one of them. */
interface OrderGroup extends ChargeAmounts {
  rid: string;
  count: number;
  lines: PricedOrderLine[];
}

/** The orders with a charge that is not the one of the sale's terms, or whose shipping fee was refunded more than once. For people. */
export async function chargeErrors(tx: Transaction, saleId: string, terms: ChargeTerms): Promise<string[]> {
  if (chargeKinds.every((kind) => !terms[kind])) return [];
  return [...(await wrongCharges(tx, saleId, terms)), ...(await wrongRefunds(tx, saleId))];
}

async function wrongCharges(tx: Transaction, saleId: string, terms: ChargeTerms): Promise<string[]> {
  const groups = await tx.query<OrderGroup>(
    `SELECT min(o.rid) AS rid, count(*)::int AS count, ${pricedLinesSql('o')} AS lines, ${chargeColumnsSql('o')} FROM orders o
     WHERE o.sale_id = $1 AND o.pay_by IS NOT NULL
     GROUP BY 3, ${chargeKinds.map((kind) => `o.${chargeColumn(kind)}`).join(', ')} ORDER BY 1`,
    [saleId],
  );
  return groups.flatMap((group) => {
    const due = priceOf(terms, group.lines);
    const orders = group.count > 1 ? `${group.rid} and ${group.count - 1} more` : group.rid;
    return chargeKinds
      .filter((kind) => group[kind] !== due[kind])
      .map(
        (kind) =>
          `${orders}: the ${chargeName(kind)} fee is ${group[kind] ?? 'none'}, by the terms ${due[kind] ?? 'none'}`,
      );
  });
}

async function wrongRefunds(tx: Transaction, saleId: string): Promise<string[]> {
  const rows = await tx.query<{ text: string }>(
    `SELECT format('%s: %s of a shipping fee of %s were refunded, in %s refunds', o.rid, r.amount, coalesce(o.shipping, 0), r.count) AS text
     FROM (SELECT rid, sum(shipping) AS amount, count(*) AS count FROM refund WHERE sale_id = $1 AND shipping IS NOT NULL GROUP BY rid) AS r
       JOIN LATERAL (SELECT * FROM orders WHERE sale_id = $1 AND rid = r.rid OFFSET 0) AS o ON true
     WHERE r.count > 1 OR r.amount > coalesce(o.shipping, 0) LIMIT 20`,
    [saleId],
  );
  return rows.map(({ text }) => text);
}

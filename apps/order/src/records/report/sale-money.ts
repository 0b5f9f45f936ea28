import {
  addMoney,
  chargeKinds,
  chargesOf,
  orderMoneyOf,
  type ChargeAmounts,
  type OrderMoney,
  type PaymentFacts,
} from '@floodgate/contracts';
import type { Database } from '@floodgate/platform';
import { chargeColumn, chargeColumnsSql } from '../../common/charges-sql.js';
import { moneySql, payingPaymentSql } from '../../purchase/money/payment-money.js';

/** Orders with the same money. */
interface OrderGroup extends ChargeAmounts, PaymentFacts {
  price: number;
  /** Their buyers keep them. */
  isLive: boolean;
  count: number;
}

/**
 * The sums of the money of a sale's orders, without tax. `all`: the orders that were ever paid. `live`: those that their buyers keep.
 * Most orders of a sale are equal, so each group of equal ones is computed once.
 */
export async function moneyOfSale(from: Database, saleId: string): Promise<{ all: OrderMoney; live: OrderMoney }> {
  const charges = chargeKinds.map((kind) => `o.${chargeColumn(kind)}`).join(', ');
  // An order that costs nothing has no payment.
  const rows = await from.query<OrderGroup>(
    `SELECT o.amount AS price, o.state IN ('PAID', 'FULFILLED') AS "isLive", coalesce(m.taken, 0) AS taken, m.returned, m.waiting,
       m."plainRefunds", ${chargeColumnsSql('o')}, count(*) AS count
     FROM orders o LEFT JOIN ${payingPaymentSql} JOIN ${moneySql}
     WHERE o.sale_id = $1 AND o.paid_at IS NOT NULL GROUP BY 1, 2, 3, 4, 5, 6, ${charges}`,
    [saleId],
  );
  const groups = rows.map((row) => ({
    money: orderMoneyOf({ price: row.price, charges: chargesOf(row), payment: row }),
    count: row.count,
    isLive: row.isLive,
  }));
  return { all: addMoney(groups), live: addMoney(groups.filter(({ isLive }) => isLive)) };
}

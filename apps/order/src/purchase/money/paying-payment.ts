import { texts, type Database, type Transaction } from '@floodgate/platform';
import { moneyColumns, moneySql, payingPaymentSql, type PaymentMoney } from './payment-money.js';

/** The payment that pays an order, with its money. */
export interface PayingPayment extends PaymentMoney {
  rid: string;
  paymentId: string;
  provider: string;
  /** The amount that the payment was opened for. */
  amount: number;
}

/**
 * The payments that pay these orders, by order. An order that no payment pays is absent. Under the lane's lock, the
 * result stays correct.
 */
export async function readPayingPayments(
  from: Database | Transaction,
  orders: readonly { saleId: string; rid: string }[],
): Promise<Map<string, PayingPayment>> {
  if (orders.length === 0) return new Map();
  const rows = await from.query<PayingPayment>({
    name: 'money-of-orders',
    text: `SELECT o.rid, p.payment_id AS "paymentId", p.provider, p.amount, ${moneyColumns}
      FROM unnest($1::text[], $2::text[]) AS o (sale_id, rid) JOIN ${payingPaymentSql} JOIN ${moneySql}`,
    values: [texts(orders.map(({ saleId }) => saleId)), texts(orders.map(({ rid }) => rid))],
  });
  return new Map(rows.map((row) => [row.rid, row]));
}

/** The money of any payment, its order, and whether it pays that order. */
export async function readPaymentMoney(
  tx: Transaction,
  paymentId: string,
): Promise<PaymentMoney & { rid: string; pays: boolean }> {
  const [row] = await tx.query<PaymentMoney & { rid: string; pays: boolean }>(
    `SELECT p.rid, p.pays, ${moneyColumns} FROM payment p JOIN ${moneySql} WHERE p.payment_id = $1`,
    [paymentId],
  );
  return row!;
}

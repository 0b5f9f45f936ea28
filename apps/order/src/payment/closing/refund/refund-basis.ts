import type { OrderLineView } from '@floodgate/contracts';
import { texts, type Transaction } from '@floodgate/platform';
import { readPayingPayments, type PayingPayment } from '../../../purchase/money/paying-payment.js';
import { readOrderLines } from '../../../purchase/order/order-lines.store.js';
import type { OrderRow } from '../../../purchase/order/order-row.js';
import { orderView } from '../../../purchase/view/order-views.js';
import { readOffers } from '../../../stock/offer/read-offers.js';
import type { RefundBasis } from './refund-shares.js';

export interface StoredRefundBasis extends RefundBasis {
  payment: PayingPayment | undefined;
  lines: OrderLineView[];
}

/** What the shares of a refund are calculated from, for each order. The lines also know the units that were refunded without money. */
export async function readRefundBases(tx: Transaction, rows: readonly OrderRow[]): Promise<StoredRefundBasis[]> {
  const offers = await readOffers(tx, rows);
  const allLines = await readOrderLines(tx, rows);
  const payments = await readPayingPayments(tx, rows);
  const feeRefunds = await tx.query<{ paymentId: string }>(
    'SELECT payment_id AS "paymentId" FROM refund WHERE payment_id = ANY ($1::text[]) AND shipping IS NOT NULL',
    [texts([...payments.values()].map(({ paymentId }) => paymentId))],
  );
  return rows.map((row) => {
    const { lines } = allLines.get(row.rid)!;
    const payment = payments.get(row.rid);
    const items = lines.map(({ itemId, refunded = 0 }) => ({ itemId, quantity: refunded }));
    const hasShipping = feeRefunds.some(({ paymentId }) => paymentId === payment?.paymentId);
    return { order: orderView(row, offers.get(row.rid)!), payment, lines, earlier: { items, hasShipping } };
  });
}

export const readRefundBasis = async (tx: Transaction, row: OrderRow): Promise<StoredRefundBasis> =>
  (await readRefundBases(tx, [row]))[0]!;

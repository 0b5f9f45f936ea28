import type { OrderDocumentView, Seller, View } from '@floodgate/contracts';

/**
 * What the buyer of an order may print, except for its tax. It leaves out what staff have written about refunds.
 * Null: the order was never paid.
 */
export function receiptOf(order: OrderDocumentView, seller: Seller | null): View.Schema<'Receipt'> | null {
  const { id, reference = null, sale, paidAt, items, shipping, amount, money } = order;
  if (paidAt === null) return null;
  const paymentId = order.payments.find(({ pays }) => pays)?.id;
  const returned = order.refunds.filter((refund) => refund.paymentId === paymentId && refund.amount.amount > 0);
  const chargebacks = returned
    .filter(({ chargeback }) => chargeback)
    .map((one) => ({ amount: one.amount, madeAt: one.createdAt }));
  const refunds = returned
    .filter(({ chargeback }) => !chargeback)
    .map((refund) => ({
      amount: refund.amount,
      items: refund.items ?? [],
      madeAt: refund.madeAt,
      ...(refund.shipping && { shipping: refund.shipping }),
    }));
  return {
    orderId: id,
    reference,
    saleId: sale.id,
    saleTitle: sale.title,
    paidAt,
    items,
    amount,
    money,
    paid: money.taken,
    refunds,
    ...(chargebacks.length > 0 && { chargebacks }),
    kept: money.kept,
    ...(shipping && { shipping }),
    ...(seller && { seller }),
  };
}

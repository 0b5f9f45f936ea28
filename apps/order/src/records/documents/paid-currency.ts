import type { Money, OrderMoneyView, OrderPaymentView, OrderRefundDocumentView } from '@floodgate/contracts';

/**
 * If a shop took another currency, this shows the money that has moved in that currency. The other figures stay in the order's currency, in
 * which the payment is worth the price.
 */
export function inPaidCurrency(
  money: OrderMoneyView,
  payments: readonly OrderPaymentView[] = [],
  refunds: readonly OrderRefundDocumentView[] = [],
): OrderMoneyView {
  const payment = payments.find(({ pays }) => pays);
  if (!payment || payment.amount.currency === money.price.currency) return money;
  const taken = payment.amount;
  const { currency } = taken;
  const own = refunds.filter(({ paymentId, amount }) => paymentId === payment.id && amount.currency === currency);
  const sum = (some: typeof own): Money => ({
    amount: some.reduce((all, { amount }) => all + amount.amount, 0),
    currency,
  });
  return {
    ...money,
    taken,
    returned: sum(own.filter(({ madeAt }) => madeAt !== null)),
    waiting: sum(own.filter(({ madeAt }) => madeAt === null)),
    kept: { amount: money.kept.amount === 0 ? 0 : Math.max(0, taken.amount - sum(own).amount), currency },
  };
}

import type { Money } from '@floodgate/client';
import { useQuery } from '../parts/use-query.js';
import type { LiveSale } from './live-sale.js';

/** A report reads all orders of the sale. So a larger sale asks only once it is over, and seldom. */
const reservationsMax = 10_000;
const everyMs = { small: 30_000, large: 600_000 };

/** The money that the merchant keeps, and the refunds. Live figures lack partial refunds, so these come from the sale's report. */
export function useMoney({ saleId, orders, condition }: LiveSale): { kept: Money; refunded: Money } | null {
  const isSmall = (orders?.reserved ?? 0) <= reservationsMax;
  const hasPayments = orders !== null && orders.paid + orders.released > 0;
  const isWanted = hasPayments && (isSmall || condition.is === 'over');
  const { value: report } = useQuery('getSaleReport', isWanted && { path: { id: saleId } }, {
    everyMs: isSmall ? everyMs.small : everyMs.large,
  });
  if (!orders) return null;
  const { amount, currency } = orders.amount;
  const refunded = report?.money ? report.money.returned.amount + report.money.waiting.amount : 0;
  return {
    kept: { amount: Math.max(0, amount - (report?.refunded?.amount ?? 0)), currency },
    refunded: { amount: refunded, currency },
  };
}

import { isFirstCome, termInMode, type Cause } from '@floodgate/contracts';
import type { Sale } from '../sale.js';
import { isPaidOnline } from './payable-prices.js';

const longWindowSeconds = 3_600;

/** Warns if winners are promised a long time to pay, which their first declined card would end. */
export function declineWarning(sale: Sale): Cause | null {
  const { winnersWindowSeconds, paymentWindowSeconds, items, shipping } = sale;
  const isLong = Boolean(winnersWindowSeconds) || (paymentWindowSeconds >= longWindowSeconds && !isFirstCome(sale));
  const isCharged = items.some(({ price }) => price.amount > 0) || Boolean(shipping?.fee.amount);
  return isLong && isCharged && isPaidOnline(sale) && termInMode(sale, 'afterDecline') === 'release'
    ? 'decline-ends-win'
    : null;
}

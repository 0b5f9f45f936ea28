import { because, isFirstCome, keyOf, whyOf, type Cause, type CheckName } from '@floodgate/contracts';
import type { Sale } from '../sale.js';
import { passedRow, type Row } from './check-rows.js';
import { isPaidOnline } from './payable-prices.js';
import type { Facts } from './preflight-facts.js';

/** A common quota at Amazon SES. */
const assumedEmailsPerSecond = 14;
/** Most of a crowd arrives in the last five minutes, so slower logins miss the draw. */
const loginSecondsMax = 300;
const paymentSecondsMax = 60;

/** How long the expected crowd takes at the providers' rates. These rows only warn, because buyers wait instead of failing. */
export function crowdRows(sale: Sale, { mail, stock }: Pick<Facts, 'mail' | 'stock'>, visitors: number): Row[] {
  const units = sale.items.reduce((sum, { quota }) => sum + quota, 0);
  const winners = Math.min(visitors, units);
  const emailTime = (count: number, secondsMax: number) => ({
    ...timeFor(count, mail?.perSecond ?? assumedEmailsPerSecond, secondsMax),
    isAssumed: !mail?.perSecond,
  });
  const rows: Row[] = [];
  if (mail?.sendsLogins) {
    const time = emailTime(visitors, loginSecondsMax);
    rows.push(estimateRow('login-time', because('login-time', time), time.isSlow));
  } else if (mail) rows.push(passedRow('login-time', 'Logins do not depend on email.'));
  if (mail?.sendsMail && !isFirstCome(sale)) {
    // Logins may take half of the rate.
    const time = emailTime(winners, Math.max(sale.paymentWindowSeconds, sale.winnersWindowSeconds ?? 0) / 2);
    rows.push(estimateRow('winner-email-time', because('winner-email-time', time), time.isSlow));
  }
  return [...rows, ...paymentRows(sale, stock, winners)];
}

function paymentRows(sale: Sale, stock: Facts['stock'], winners: number): Row[] {
  if (!stock?.paymentRates) return [];
  const rates = isPaidOnline(sale) && sale.items.some(({ price }) => price.amount > 0) ? stock.paymentRates : [];
  const [slowest] = rates.toSorted((one, other) => one.perSecond - other.perSecond);
  if (!slowest) return [passedRow('payment-time', 'No known rate limit applies to the payments.')];
  const time = { ...timeFor(winners, slowest.perSecond, paymentSecondsMax), provider: slowest.provider };
  return [estimateRow('payment-time', because('payment-time', time), time.isSlow)];
}

function timeFor(count: number, perSecond: number, secondsMax: number) {
  const seconds = Math.ceil(count / perSecond);
  return { count, perSecond: Math.round(perSecond * 10) / 10, seconds, isSlow: seconds > secondsMax };
}

const estimateRow = (check: CheckName, cause: Cause, isSlow: boolean): Row =>
  isSlow ? passedRow(check, null, cause) : { ...passedRow(check, whyOf(cause).detail), ...keyOf(cause) };

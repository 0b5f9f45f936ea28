import type { PaceLimit } from '@floodgate/contracts';

/** The measurements of a rehearsal. */
export interface Figures {
  /** The units that the sale offers. */
  units: number;
  /** For how long the real sale is open. */
  saleSeconds: number;
  /** Virtual buyers in the queue or, in a first-come sale, those whose attempt was decided. */
  joined: number;
  /** Reservations that the buyers got, and how many of these have an order in Postgres. */
  reserved: number;
  ordered: number;
  /** The time from the first to the last order, and the rate in the best five seconds in a row. */
  sellingSeconds: number;
  ordersPerSecond: number;
  /** The pace at which entry-token clients are called, and what limited the orders during the rehearsal. */
  pace: { reservationsPerSecond: number; limitedBy: PaceLimit };
  /** The number of the buyers' requests, and of those that failed, by problem code. */
  requests: number;
  errors: Record<string, number>;
  answerMs: { p50: number; p99: number };
  /** Differences between the records of Redis and Postgres. */
  differences: number;
  /** The part of the time in which this command was busy. */
  commandBusy: number;
}

export interface Evaluation {
  verdict: 'go' | 'no go' | 'unknown';
  reasons: string[];
  /** What kept the platform from selling faster. */
  limitedBy: PaceLimit | 'this command';
  /** How long the real sale will take to sell out, if its buyers come fast enough. */
  secondsToSellOut: number;
  /** How many entry-token clients to call per second from now on. Null: no limit was found, so the pace stays. */
  beginWith: number | null;
}

const errorShareMax = 0.01;
/** The longest acceptable answer time. Buyers who wait longer click again. */
const responseMsMax = 1_000;
const busyMax = 0.9;
/** A shorter rush says nothing about the pace that the platform can keep. */
const measuredSecondsMin = 10;
/** The share of the measured rate at which entry-token clients are called. It is below 1, because real buyers also follow their orders and pay. */
const beginShare = 0.8;
/** An operator's pace is the limit only if the platform reaches this share of it. */
const pacedShareMin = 0.8;

/** Entries become orders without passing a gateway, so a lasting backlog means that the order path is the limit, or an operator. */
export function paceOf(
  set: { reservationsPerSecond: number | null; limitedBy: PaceLimit | null },
  { sellingSeconds, ordersPerSecond }: Pick<Figures, 'sellingSeconds' | 'ordersPerSecond'>,
): Figures['pace'] {
  const reservationsPerSecond = Math.round(set.reservationsPerSecond ?? 0);
  const isLong = sellingSeconds >= measuredSecondsMin;
  const isBehindPace = isLong && ordersPerSecond < pacedShareMin * reservationsPerSecond;
  if (set.limitedBy === 'operator' && !isBehindPace) return { reservationsPerSecond, limitedBy: 'operator' };
  return { reservationsPerSecond, limitedBy: isLong ? 'postgres' : 'demand' };
}

/** In a first-come sale, the order path is the limit if it kept placing orders well after the last attempt. */
export function directPaceOf(
  rushSeconds: number,
  { sellingSeconds, ordersPerSecond }: Pick<Figures, 'sellingSeconds' | 'ordersPerSecond'>,
): Figures['pace'] {
  const isBehind = sellingSeconds >= measuredSecondsMin && rushSeconds < pacedShareMin * sellingSeconds;
  return { reservationsPerSecond: Math.round(ordersPerSecond), limitedBy: isBehind ? 'postgres' : 'demand' };
}

/** Whether the platform is ready for the real sale. */
export function evaluate(found: Figures): Evaluation {
  const { units, saleSeconds, pace, answerMs } = found;
  const isMeasured = pace.limitedBy === 'postgres';
  const isBusy = found.commandBusy > busyMax;
  const secondsToSellOut = Math.ceil(units / perSecondOf(found));
  const isSlow = answerMs.p99 > responseMsMax;
  const isLate = found.ordered > 0 && secondsToSellOut > saleSeconds;
  const isLimited = isMeasured || pace.limitedBy === 'operator';

  const errors = errorsOf(found);
  const doubts = found.joined === 0 ? ['no virtual buyer could join'] : [];
  if (isSlow && isBusy) doubts.push('the CLI was too busy to measure response times');
  else if (isSlow) errors.push(`1% of responses took more than ${Math.round(answerMs.p99)} ms`);
  const late = `selling ${units} units takes ${secondsToSellOut} s, but the sale is only open for ${saleSeconds} s`;
  if (isLate)
    (isLimited ? errors : doubts).push(
      isLimited ? late : `${late}; the platform did not reach its limit, so it may be faster`,
    );
  return {
    verdict: errors.length > 0 ? 'no go' : doubts.length > 0 ? 'unknown' : 'go',
    reasons: [...errors, ...doubts],
    limitedBy: isLimited ? pace.limitedBy : isBusy ? 'this command' : 'demand',
    secondsToSellOut,
    beginWith: isMeasured ? Math.max(1, Math.floor(beginShare * found.ordersPerSecond)) : null,
  };
}

/** Unless an operator has set it, the pace applies only to entry-token clients and says nothing about how fast entries become orders. */
const perSecondOf = ({ ordersPerSecond, pace }: Figures): number =>
  pace.limitedBy === 'operator' ? pace.reservationsPerSecond : ordersPerSecond || 1;

function errorsOf({ joined, requests, errors, reserved, ordered, differences }: Figures): string[] {
  const failed = Object.values(errors).reduce((sum, count) => sum + count, 0);
  const kinds = Object.entries(errors).map(([code, count]) => `${code} ${count}`);
  return [
    ...(failed > errorShareMax * requests ? [`${failed} of ${requests} requests failed: ${kinds.join(', ')}`] : []),
    ...(joined > 0 && reserved === 0 ? [`none of the ${joined} entries got a unit`] : []),
    ...(ordered < reserved ? [`${reserved - ordered} of ${reserved} reservations have no order`] : []),
    ...(differences > 0 ? [`Redis and Postgres differ in ${differences} records`] : []),
  ];
}

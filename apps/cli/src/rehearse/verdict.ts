import type { PaceLimit } from '@floodgate/contracts';

/** The measurements of a rehearsal. */
export interface Figures {
  /** The units that the sale offers. */
  units: number;
  /** For how long the real sale is open. */
  saleSeconds: number;
  /** Virtual buyers in the waiting line. */
  joined: number;
  /** Reservations that the buyers got, and how many of these have an order in Postgres. */
  reserved: number;
  ordered: number;
  /** The time from the first to the last order, and the rate in the best five seconds in a row. */
  sellingSeconds: number;
  ordersPerSecond: number;
  /** The pace of the waiting lines at the end, and what has limited it during the rehearsal. */
  pace: { reservationsPerSecond: number; limitedBy: PaceLimit };
  /** The number of reservation requests, and of those that failed, by problem code. */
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
  /** Reservations a second with which waiting lines should begin. Null: no limit was found, so they keep their pace. */
  beginWith: number | null;
}

const errorShareMax = 0.01;
/** The longest acceptable answer time. Buyers who wait longer click again. */
const responseMsMax = 1_000;
const busyMax = 0.9;
/** A shorter rush says nothing about the pace that the platform can keep. */
const measuredSecondsMin = 10;
/** The share of the measured rate with which waiting lines begin. It is below 1, because real buyers also follow their orders and pay. */
const beginShare = 0.8;

/** Whether the platform is ready for the real sale. */
export function evaluate(found: Figures): Evaluation {
  const { units, saleSeconds, pace, answerMs } = found;
  const isMeasured =
    (pace.limitedBy === 'gateways' || pace.limitedBy === 'postgres') && found.sellingSeconds >= measuredSecondsMin;
  const isBusy = found.commandBusy > busyMax;
  const secondsToSellOut = Math.ceil(units / perSecondOf(found, isMeasured));
  const isSlow = answerMs.p99 > responseMsMax;
  const isLate = secondsToSellOut > saleSeconds;
  const isLimited = isMeasured || pace.limitedBy === 'operator';

  const errors = errorsOf(found);
  const doubts = found.joined === 0 ? ['no virtual buyer could join'] : [];
  if (isSlow && isBusy) doubts.push('this command was too busy to measure how fast the answers came');
  else if (isSlow) errors.push(`one answer in a hundred took more than ${Math.round(answerMs.p99)} ms`);
  const late = `selling ${units} units takes ${secondsToSellOut} s, and the sale is open for ${saleSeconds} s`;
  if (isLate)
    (isLimited ? errors : doubts).push(
      isLimited ? late : `${late}; the platform may be faster, its limit was not found`,
    );
  return {
    verdict: errors.length > 0 ? 'no go' : doubts.length > 0 ? 'unknown' : 'go',
    reasons: [...errors, ...doubts],
    limitedBy: isLimited ? pace.limitedBy : isBusy ? 'this command' : 'demand',
    secondsToSellOut,
    beginWith: isMeasured ? Math.max(1, Math.floor(beginShare * found.ordersPerSecond)) : null,
  };
}

/**
 * Orders per second that the platform can process. If the rehearsal did not reach the platform's limit, the result is at least the rate at
 * which waiting lines admit buyers.
 */
function perSecondOf({ ordersPerSecond, pace }: Figures, isMeasured: boolean): number {
  if (pace.limitedBy === 'operator') return pace.reservationsPerSecond;
  return isMeasured ? ordersPerSecond : Math.max(ordersPerSecond, pace.reservationsPerSecond);
}

function errorsOf({ requests, errors, reserved, ordered, differences }: Figures): string[] {
  const failed = Object.values(errors).reduce((sum, count) => sum + count, 0);
  const kinds = Object.entries(errors).map(([code, count]) => `${code} ${count}`);
  return [
    ...(failed > errorShareMax * requests ? [`${failed} of ${requests} requests failed: ${kinds.join(', ')}`] : []),
    ...(ordered < reserved ? [`${reserved - ordered} of ${reserved} reservations have no order`] : []),
    ...(differences > 0 ? [`Redis and Postgres differ in ${differences} records`] : []),
  ];
}

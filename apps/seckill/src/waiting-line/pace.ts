import type { PaceLimit } from '@floodgate/contracts';

/**
 * This file calculates the pace: how many reservations per second the platform can process. All waiting lines share it.
 * The pace is the rate at which reservations were decided in the last seconds, and a little more while their buyers
 * hardly wait.
 */

/** The pace before anything was measured, unless an operator sets one. */
const paceFirst = 1_000;
const paceMin = 20;
/**
 * If buyers wait this long for the decision about their reservation, the pace stays the same. With a shorter wait, batches would be small
 * and cost more. After 2 s, gateways refuse.
 */
const waitMs = 200;
/** Called buyers wait this long in any case, because gateways serve them in batches. */
const plannedMs = 100;
/**
 * The same limit for how long reservations wait for Postgres. It is higher, because reservations reach Postgres in batches, and the
 * decisions come back in batches.
 */
const behindMaxMs = 2_000;
/** Waits are averaged over this time, because a short pause of a process must not change the pace. */
const smoothSeconds = 1;
/** A longer wait counts as this many times {@link waitMs}. Otherwise one long wait would lower the pace for seconds after it has ended. */
const crowdingMax = 2;
/** How far the pace is above the rate of decisions while no buyer waits. */
const headroom = 0.3;
/** The greatest relative increase of the pace per second. Called buyers come up to two seconds later, so its effect is late. */
const riseMax = 0.25;
/** The known rate of decisions decreases by this part per second, because fewer buyers are called while others wait. */
const forgotten = 0.04;
/**
 * Sales without a line also show what the platform can process. Later lines begin with this part of the rate that was reached for a few
 * seconds.
 */
const learnedShare = 0.6;
const steadySeconds = 3;

export interface Pace {
  /** Reservations per second: the operator's value if there is one, otherwise the measured value. */
  pace: number;
  measured: number;
  /** The highest number of decided reservations per second in the last seconds. */
  recent: number;
  /** How long called buyers, or reservations for Postgres, wait compared with the limits. At 1 the pace stays the same. */
  crowding: number;
  steppedAtMs: number;
  limitedBy: PaceLimit;
}

/** The current load of the platform: the gateways' latest reports combined, and the state of the lanes. */
export interface Load {
  /** Decided reservations per second. */
  judged: number;
  /** How long the buyers of these reservations waited at the gateways, on average. */
  waitedMs: number;
  /** How many called buyers wait at the gateways, or were asked to try again in a moment. */
  waiting: number;
  /** How many of them were asked to try again. They do not wait at a gateway. */
  soon: number;
  /** For how long reservations have waited for Postgres. */
  behindMs: number;
  /** Whether any line calls buyers. If not, the other values say nothing about the pace. */
  calls: boolean;
}

export const firstPace = (nowMs: number): Pace => ({
  pace: paceFirst,
  measured: paceFirst,
  recent: 0,
  crowding: 0,
  steppedAtMs: nowMs,
  limitedBy: 'demand',
});

/**
 * The pace to begin with after a rehearsal.
 * @param perSecond less than the rehearsal has reached, because real buyers may cause more load
 */
export const rehearsedPace = (perSecond: number, nowMs: number): Pace => ({
  ...firstPace(nowMs),
  pace: perSecond,
  measured: perSecond,
});

/** Calculates the next pace. It is called a few times per second. @param byHand the pace that an operator has set, or 0 */
export function nextPace(now: Pace, load: Load, byHand: number, nowMs: number): Pace {
  const { measured } = now;
  const seconds = clamp((nowMs - now.steppedAtMs) / 1_000, 0, 1);
  const next: Pace = { ...now, pace: measured, steppedAtMs: nowMs, limitedBy: 'demand' };
  if (byHand > 0) return { ...next, pace: byHand, limitedBy: 'operator' };
  if (!load.calls) return learned(next, load, seconds);
  const { atGateways, atPostgres } = crowdingOf(load, measured);
  const crowding = Math.min(crowdingMax, Math.max(atGateways, atPostgres));
  next.crowding += (crowding - now.crowding) * Math.min(1, seconds / smoothSeconds);
  const isCrowded = next.crowding > 1;
  if (isCrowded) next.limitedBy = atPostgres > atGateways ? 'postgres' : 'gateways';
  // If buyers wait and hardly anything is decided, there is an outage, which says nothing about the pace.
  if (isCrowded && load.judged <= 0.1 * measured) return next;
  next.recent = Math.max(now.recent * (1 - forgotten * seconds), load.judged);
  const aim = next.recent * (1 + headroom * Math.max(0, 1 - next.crowding));
  // While buyers wait, the pace can only fall. Otherwise it can only rise, because a low rate may be due to few buyers.
  const pace = isCrowded ? Math.min(aim, measured) : clamp(aim, measured, measured * (1 + riseMax * seconds));
  next.pace = Math.max(pace, paceMin);
  return { ...next, measured: next.pace };
}

/** How long buyers wait for a response, and reservations for Postgres, compared with the limits. */
function crowdingOf({ judged, waitedMs, waiting, soon, behindMs }: Load, pace: number) {
  // Estimates how long the waiting buyers will have waited (Little's law). At the opening few reservations are decided, so the rate is at
  // least half of the measured pace.
  const perSecond = Math.max(judged, pace / 2);
  const longestMs = Math.max(waitedMs, ((waiting - soon) / perSecond) * 1_000);
  return {
    atGateways: Math.max(0, longestMs - plannedMs) / (waitMs - plannedMs),
    atPostgres: behindMs / behindMaxMs,
  };
}

/** Remembers the rate of sales without a waiting line, if their buyers did not wait long. */
function learned(next: Pace, load: Load, seconds: number): Pace {
  const { atGateways, atPostgres } = crowdingOf(load, next.measured);
  if (Math.max(atGateways, atPostgres) >= 1) return next;
  const recent = next.recent + (load.judged - next.recent) * Math.min(1, seconds / steadySeconds);
  const pace = Math.max(next.measured, learnedShare * recent);
  return { ...next, recent, pace, measured: pace };
}

/**
 * The waiting work in seconds: called buyers at the gateways, and reservations that Postgres should have decided. If
 * the platform decides fewer reservations than the pace at the moment, the buyers have to wait for longer. This does
 * not apply to those who come again later: after a short standstill, few reservations are decided only because few
 * buyers are there.
 */
export const queuedOf = ({ waiting, soon, judged, behindMs }: Load, { pace }: Pace): number =>
  (waiting - soon) / clamp(judged, pace / 2, pace) + soon / pace + Math.max(0, behindMs - behindMaxMs) / 1_000;

export const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));

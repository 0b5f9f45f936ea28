import type { WaitingLine } from '@floodgate/contracts';
import { calledToOf, callMs, nextCalls, noCalls, recallMs, type Calls } from './calls.js';
import { clamp } from './pace.js';

/** How long called buyers need to come. Pages read the counter once a second, and reserve within the next second. */
const comeSeconds = 1;
/**
 * The buyers who are called before the opening, in seconds of the pace. They all come in the first second, when each order still costs more
 * CPU time than later.
 */
const firstSeconds = 0.4;
/** The most called buyers who are waiting or on their way, in seconds of work for the platform. */
const underWayMax = 1.05;
/**
 * The share of called buyers who come is measured over this time. At first, the counter assumes that all come. This assumption has the
 * weight of one measured second.
 */
const learnSeconds = 40;
const shareMin = 0.1;
/**
 * If no called buyer came for `silentSeconds`, they probably cannot reach the gateways, and will all come at once later. Then the counter
 * moves only at `silentPart` of the pace.
 */
const silentSeconds = 3;
const silentPart = 0.2;
/** Half of the called buyers may have left, so two numbers are called for each unit. A few more save a round if there are few units. */
const numbersPerUnit = 2;
const numbersMore = 8;
/**
 * At the platform's full pace, all winners of a small stock would pay in the same seconds, and thousands of pages would poll every second
 * because their turn could be near. So while units are scarce, the counter calls `perSecond` numbers. It calls more if it needs that
 * for a number for each unit within `unitsSeconds`, or for the whole line within `lineSeconds`.
 */
const enough = { perSecond: 60, unitsSeconds: 8, lineSeconds: 120 };
/** If the counter has not been moved for this long, the platform was away, and called buyers could not reserve. */
const outageMs = 3_000;
/** Gateways refuse attempts that would wait longer. */
const lagMaxMs = 2_000;

/**
 * Totals at the end of one second: the called numbers whose buyers had enough time to come, how many of these buyers came, and the units
 * that they got.
 */
type Second = [called: number, came: number, units: number];

/** The state of one line's counter. It never goes back after the opening. All times are by Redis's clock. */
export interface Counter extends Calls {
  /** Buyers with numbers up to this one are called. It can have a fractional part. */
  counter: number;
  movedAtMs: number;
  /** For how long the sale has been selling. Pauses do not count. */
  openMs: number;
  /** How many called buyers have probably not had enough time to come. */
  onTheWay: number;
  /** The share of called buyers who come. */
  share: number;
  /** The measured speed of the counter, in numbers per second. */
  perSecond: number;
  /** The speed that is enough for the stock and the line. Null: only the pace limits it. */
  speedMax: number | null;
  /** Whether the units have run out, and at most a few have come since. */
  soldOut: boolean;
  /** The counter when the sale last had no units. */
  soldOutAt: number;
  /** Since when the counter has called no buyers, although units wait for them. Null if it calls buyers. */
  stillSinceMs: number | null;
  /** The time and the value of the counter when the share was last measured. */
  since: { atMs: number; counter: number };
  /** The totals of the last seconds in which the sale sold. */
  seconds: Second[];
  /** How many units a called number gets on average. */
  unitsPerNumber: number;
}

export interface WaitingLineFacts {
  nowMs: number;
  opensAtMs: number;
  /** The last number that a buyer got. */
  last: number;
  /** Whether the sale is not paused, and Redis sells. */
  selling: boolean;
  /** False while an operator has stopped the lines. Called buyers can still reserve. */
  calling: boolean;
  /** A rehearsal measures the platform, so its line is as fast as it can be. */
  isRehearsal?: boolean;
  available: number;
  /** The part of `available` that no called buyer asks for. */
  unclaimed: number;
  /** This line's part of the platform's pace, in reservations per second. */
  pace: number;
  /** See `queuedOf`. */
  queued: number;
  /** Whether buyers wait so long at the gateways that some are not counted in `came` yet. */
  crowded: boolean;
  /** Totals since the line began: called buyers who came, and the units that they got. */
  came: number;
  units: number;
}

export const newCounter = (nowMs: number, pace: number): Counter => ({
  ...noCalls,
  counter: 0,
  movedAtMs: nowMs,
  openMs: 0,
  onTheWay: 0,
  share: 1,
  perSecond: pace,
  speedMax: null,
  soldOut: false,
  soldOutAt: 0,
  stillSinceMs: null,
  since: { atMs: nowMs, counter: 0 },
  seconds: [],
  unitsPerNumber: 1,
});

/**
 * Restores a counter that Redis has lost, from the line's last state that processes or gateways remember. The claims are lost too, so all
 * called numbers get time to come again.
 */
export const restoredCounter = (waitingLine: WaitingLine, nowMs: number): Counter => ({
  ...newCounter(nowMs, Math.max(1, waitingLine.perSecond)),
  counter: waitingLine.counter,
  openMs: waitingLine.movedMs ?? Math.max(0, nowMs - waitingLine.opensAtMs),
  soldOut: waitingLine.stopped === 'sold-out',
  hasSoldOut: waitingLine.stopped === 'sold-out',
  recallUntilMs: nowMs < waitingLine.opensAtMs ? 0 : nowMs + recallMs,
});

/** Moves the counter to the time `facts.nowMs`. The result depends only on the given data, not on which process calls this function. */
export function moveCounter(now: Counter, facts: WaitingLineFacts): Counter {
  const { nowMs, selling, calling } = facts;
  const next: Counter = { ...now, movedAtMs: nowMs, stillSinceMs: null, speedMax: speedMaxOf(facts) };
  if (nowMs < facts.opensAtMs) return beforeOpening(next, facts);
  // During an update, a process of an earlier release may have set the counter back.
  next.counter = Math.max(now.counter, calledToOf(now));
  if (next.counter > 0 && (!selling || nowMs - now.movedAtMs > outageMs)) next.recallUntilMs = nowMs + recallMs;
  if (selling) applyStock(next, facts);
  if (selling && calling) call(next, facts, clamp(nowMs - now.movedAtMs, 0, 1_000), now.stillSinceMs);
  else rest(next, facts);
  const lagMs = Math.round(Math.min(lagMaxMs, facts.queued * 1_000));
  return { ...next, ...nextCalls(next, Math.floor(next.counter), nowMs), lagMs };
}

/** How many numbers must be called per second so that buyers come at the pace, if the stock needs so many. The counter is never faster. */
export const speedOf = ({ share, speedMax }: Counter, pace: number): number =>
  Math.min(pace / share, speedMax ?? Infinity);

/** While the sale does not sell, its stock may be unknown. Pages must then expect any speed. */
function speedMaxOf({ selling, isRehearsal, available, units, last }: WaitingLineFacts): number | null {
  const offered = available + units;
  if (!selling || isRehearsal || offered >= last) return null;
  return Math.max(enough.perSecond, offered / enough.unitsSeconds, last / enough.lineSeconds);
}

/** The first buyers are called before the opening, so that gateways know it in time. */
function beforeOpening(next: Counter, facts: WaitingLineFacts): Counter {
  const { selling, calling, last, pace, opensAtMs } = facts;
  Object.assign(next, noCalls);
  next.counter = selling && calling ? Math.min(last, speedOf(next, pace) * firstSeconds, neededTo(next, facts)) : 0;
  if (next.counter >= 1) next.calls = [[Math.floor(next.counter), opensAtMs + callMs]];
  rest(next, facts);
  return next;
}

function rest(next: Counter, { nowMs, pace }: WaitingLineFacts): void {
  if (next.openMs === 0) next.perSecond = speedOf(next, pace);
  next.since = { atMs: nowMs, counter: next.counter };
}

/** Calls as many numbers as the platform can serve, and the stock needs. */
function call(next: Counter, facts: WaitingLineFacts, elapsedMs: number, stillSinceMs: number | null): void {
  // The buyers who were called before the opening all come now.
  if (next.openMs === 0) next.onTheWay = speedOf(next, facts.pace) * firstSeconds;
  next.openMs += elapsedMs;
  const before = next.counter;
  const wantedTo = Math.max(before, Math.min(facts.last, neededTo(next, facts)));
  let step = pacedStep(next, facts, elapsedMs);
  if (isSilent(next, facts)) step = Math.min(step, (silentPart * facts.pace * elapsedMs) / 1_000);
  next.counter = Math.min(before + step, wantedTo);
  next.onTheWay = stillComing(next.onTheWay, elapsedMs, next.counter - before);
  if (step === 0 && wantedTo > before) next.stillSinceMs = stillSinceMs ?? facts.nowMs;
  if (facts.nowMs - next.since.atMs >= 1_000) learn(next, facts);
}

/**
 * The last number that the stock needs for now. If units are left after the called buyers have had their time, the calls triple in each
 * round. So even a size that few want sells within a few rounds.
 */
function neededTo({ settledTo, soldOutAt }: Counter, { unclaimed }: WaitingLineFacts): number {
  if (unclaimed <= 0) return 0;
  return settledTo + numbersMore + numbersPerUnit * (unclaimed + Math.max(0, settledTo - soldOutAt));
}

/**
 * How many numbers the pace allows in this step. It is less if too many called buyers are waiting or on their way. Otherwise, with a wrong
 * pace, their number would grow without limit.
 */
function pacedStep(now: Counter, { pace, queued }: WaitingLineFacts, elapsedMs: number): number {
  const speed = speedOf(now, pace);
  const most = (underWayMax - queued) * speed;
  return clamp(most - stillComing(now.onTheWay, elapsedMs), 0, (speed * elapsedMs) / 1_000);
}

/** How many called buyers are still on their way after this time. @param called how many more were called during this time */
function stillComing(before: number, elapsedMs: number, called = 0): number {
  const times = elapsedMs / 1_000 / comeSeconds;
  const left = Math.exp(-times);
  return before * left + (times > 0 ? (called * (1 - left)) / times : 0);
}

function applyStock(next: Counter, { available, pace }: WaitingLineFacts): void {
  if (available <= 0) Object.assign(next, { soldOut: true, hasSoldOut: true, soldOutAt: Math.floor(next.counter) });
  else if (available > (5 * pace) / next.share) next.soldOut = false;
}

const isSilent = ({ seconds }: Counter, { came }: WaitingLineFacts): boolean =>
  came <= (seconds.at(-silentSeconds)?.[1] ?? -1);

/** Measures once a second which share of the called buyers come. */
function learn(next: Counter, { nowMs, came, units, pace, last, crowded }: WaitingLineFacts): void {
  const seconds = (nowMs - next.since.atMs) / 1_000;
  const passed = Math.max(0, next.counter - next.since.counter) / seconds;
  // Measures the speed only while buyers wait, because it is used to estimate waiting times.
  if (last > next.counter) next.perSecond += (passed - next.perSecond) / clamp(next.openMs / 4_000, 2, 15);
  const latest: Second = [next.counter - next.onTheWay, came, units];
  next.seconds = [...next.seconds, latest].slice(-learnSeconds);
  const first = next.seconds.length < learnSeconds ? [0, 0, 0] : next.seconds[0]!;
  const [called, ...got] = latest.map((count, at) => Math.max(0, count - first[at]!));
  const [share, unitsPerNumber] = got.map((count) => (count + pace) / (called! + pace));
  next.share = clamp(share!, crowded ? next.share : shareMin, 1);
  next.unitsPerNumber = clamp(unitsPerNumber!, 0.01, 10);
  next.since = { atMs: nowMs, counter: next.counter };
}

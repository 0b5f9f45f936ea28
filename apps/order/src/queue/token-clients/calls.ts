/**
 * Clients that join with an entry token only say what they want once a counter has called their number. This file moves that counter,
 * and decides for how long the dispatcher keeps units for those who have not answered.
 */
import type { Calls } from '../state/stored-calls.js';

/** The promised three seconds, plus the time for the call to pass the caches and for the request to get here. */
const answerMs = 4_150;
/** The time to answer after a pause, or for units of a sold-out item. Pages that wait for these poll every 15 s. */
const recallMs = 20_000;
/** If the counter has not moved for this long while calls were open, the platform was down. */
const outageMs = 3_000;
/** Rounds usually follow each other faster. If they don't, requests are held up here, which must not cost their senders' time. */
const roundGapMs = 500;

export interface CallFacts {
  nowMs: number;
  opensAtMs: number;
  isSelling: boolean;
  lastNumber: number;
  silent: number;
  /** This queue's share of the reservations per second, or 0 while an operator has stopped it. */
  pace: number;
  free: ReadonlyMap<string, number>;
}

export const noCalls: Calls = { atMs: 0, counter: 0, settledTo: 0, open: [], recalls: {}, silentMax: 0, allowance: 0 };

/** Numbers per second. The pace applies to silent places only, so the counter is faster the fewer of them there are. */
export const speedOf = (pace: number, lastNumber: number, silentMax: number): number =>
  pace * Math.max(1, lastNumber / Math.max(1, silentMax));

export function advanceCalls(before: Calls, facts: CallFacts): Calls {
  const { nowMs, opensAtMs, isSelling, lastNumber, pace } = facts;
  const silentMax = Math.max(before.silentMax, facts.silent);
  const speed = speedOf(pace, lastNumber, silentMax);
  // Calls from the future were planned for an opening that has since been brought forward.
  if (nowMs < opensAtMs || before.atMs > nowMs + outageMs) {
    // The first numbers are called early, so that the gateways know them at the opening.
    const counter = Math.min(lastNumber, Math.floor(speed));
    const atMs = Math.max(nowMs, opensAtMs);
    return { ...noCalls, atMs, silentMax, counter, open: [[counter, atMs + answerMs]] };
  }
  const seconds = isSelling ? Math.min(1, Math.max(0, nowMs - before.atMs) / 1_000) : 0;
  const allowance = Math.min(before.allowance + pace * seconds, pace + 1);
  const next = { ...noCalls, atMs: nowMs, silentMax, allowance };
  if (facts.silent === 0) return { ...next, counter: lastNumber, settledTo: lastNumber };

  const lostMs = Math.max(0, nowMs - before.atMs - outageMs);
  const hadRestart = before.wereRestarted === true;
  const restarts = !isSelling || (lostMs > 0 && !hadRestart);
  const dueAt = (dueMs: number): number => (restarts ? nowMs + recallMs : dueMs + lostMs);
  const wereRestarted = isSelling && areCallsOpen(before, Math.floor(before.counter)) && (hadRestart || restarts);
  const heldUpMs = restarts || hadRestart ? 0 : Math.max(0, nowMs - before.atMs - roundGapMs);
  const calls = before.open.map(([upTo, dueMs]): Calls['open'][number] => [upTo, dueAt(dueMs) + heldUpMs]);
  const settledTo = calls.findLast(([, dueMs]) => dueMs <= nowMs)?.[0] ?? before.settledTo;
  const open = calls.filter(([, dueMs]) => dueMs > nowMs);
  const counter = Math.min(lastNumber, before.counter + speed * seconds);
  const [calledTo, lastDueMs] = open.at(-1) ?? [settledTo, 0];
  if (Math.floor(counter) > calledTo) open.push([Math.floor(counter), Math.max(lastDueMs, nowMs + answerMs)]);

  const recalls: Calls['recalls'] = {};
  for (const [itemId, untilMs] of Object.entries(before.recalls)) {
    const dueMs = untilMs === 0 ? nowMs + recallMs : dueAt(untilMs);
    if (dueMs > nowMs) recalls[itemId] = dueMs;
  }
  return withSoldOut({ ...next, counter, settledTo, open, recalls, wereRestarted }, facts.free);
}

/** Notes which items are sold out, so that their next units start a recall. */
export function withSoldOut(calls: Calls, free: ReadonlyMap<string, number>): Calls {
  const soldOut = [...free].filter(([, units]) => units <= 0).map(([itemId]) => [itemId, 0] as const);
  return { ...calls, recalls: { ...calls.recalls, ...Object.fromEntries(soldOut) } };
}

/** Whether time alone will change something. */
export const areCallsOpen = ({ settledTo, recalls }: Calls, lastNumber: number): boolean =>
  settledTo < lastNumber || Object.values(recalls).some((untilMs) => untilMs > 0);

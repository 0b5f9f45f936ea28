/** This file has the time that called buyers get to come. Until it is over, higher numbers cannot take their units. */

/** Buyers have three seconds. The rest is for the way from the gateway to seckill. */
export const callMs = 3_150;
/** After the opening, a call needs up to this long to reach the pages, through the gateways and a cache. */
const publishMs = 1_000;
/** The time to come for units that return or are added, and after a pause. Pages that wait for these poll every 15 s. */
export const recallMs = 20_000;

/** The numbers up to this one have time to come until `dueMs`. */
export type Call = readonly [number: number, dueMs: number];

/** The times of a line's calls. All are by Redis's clock. */
export interface Calls {
  /** The numbers up to this one have had their time. */
  settledTo: number;
  /** The later calls, oldest first. */
  calls: Call[];
  /** For how long attempts wait at the gateways. It is added to each call's time, because these buyers have asked already. */
  lagMs: number;
  /** Until when all called numbers have time again, because the sale has not sold for a while. */
  recallUntilMs: number;
  /** Whether the sale has ever had no units. From then on, waiting pages poll slowly. */
  hasSoldOut: boolean;
}

export const noCalls: Calls = { settledTo: 0, calls: [], lagMs: 0, recallUntilMs: 0, hasSoldOut: false };

export const calledToOf = ({ settledTo, calls }: Calls): number => calls.at(-1)?.[0] ?? settledTo;

/** Settles the calls whose time is over, and adds one for the numbers up to `counter`. */
export function nextCalls(now: Calls, counter: number, nowMs: number): Pick<Calls, 'settledTo' | 'calls'> {
  const isOver = ([, dueMs]: Call): boolean => dueMs + now.lagMs <= nowMs;
  const calls = now.calls.filter((call) => !isOver(call));
  const dueMs = Math.max(now.recallUntilMs, nowMs + (now.hasSoldOut ? recallMs : callMs + publishMs));
  if (counter > calledToOf(now)) calls.push([counter, dueMs]);
  return { settledTo: now.calls.findLast(isOver)?.[0] ?? now.settledTo, calls };
}

/**
 * The changes of the items' recalls: 0 for an item that has run out, and a time for one that has units again.
 * @param known the items that have ever run out
 */
export function nextRecalls(
  known: ReadonlyMap<string, number>,
  available: ReadonlyMap<string, number>,
  nowMs: number,
): [itemId: string, untilMs: number][] {
  return [...available]
    .filter(([itemId, units]) => units > 0 === (known.get(itemId) === 0))
    .map(([itemId, units]) => [itemId, units > 0 ? nowMs + recallMs : 0]);
}

/** The fields of the line's hash that claim.lua reads. */
export const callFields = (now: Calls): Record<string, string | number> => ({
  calledTo: calledToOf(now),
  settledTo: now.settledTo,
  calls: now.calls.map(([number, dueMs]) => `${number}:${dueMs + now.lagMs}`).join(),
  recallUntilMs: now.recallUntilMs,
});

export const readCalls = (field: string): Call[] =>
  Array.from(field.matchAll(/(\d+):(\d+)/g), ([, number, dueMs]) => [Number(number), Number(dueMs)]);

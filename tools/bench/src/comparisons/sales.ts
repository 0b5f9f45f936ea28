import { setTimeout as pause } from 'node:timers/promises';

import { connectedLoad, load, type LoadPlan } from '../load/load.js';
import { startMeter, type Measurement } from '../measurement.js';
import type { Offering, SaleShape, Subject } from '../subjects/subject.js';
import type { RoundOptions } from './comparison.js';

/** More units than a round can sell. */
const unlimitedUnits = 1_000_000;
const pollMs = 100;
/** How long the bench waits until accepted orders are stored. Some measured designs accept twice as many as they can store meanwhile. */
const persistWithinMs = 120_000;

/** Additional conditions of a measurement. */
export interface SaleConditions extends SaleShape {
  /** Requests per second, whether or not earlier ones were answered. Absent: each connection waits for its response. */
  readonly perSecond?: number;
  /** Other buyers poll the status of their orders meanwhile. */
  readonly polls?: boolean;
  /** Includes one status request per order, by which a buyer learns that it was stored. */
  readonly readsStatus?: boolean;
}

const pollsPerSecond = 40;
/** If more than 1% of requests have no response, the p99 is infinite. */
const timedOutMax = 0.01;

/** A buyer's reservation is answered with 202, and a shop's order with 200. */
const acceptedIn = (answers: ReadonlyMap<number, number>): number => (answers.get(202) ?? 0) + (answers.get(200) ?? 0);

/** Measures sales from the first request until the last row is committed. */
export async function measureSales(
  subject: Subject,
  options: RoundOptions,
  { perSecond, polls: polled, readsStatus, ...shape }: SaleConditions = {},
): Promise<Measurement> {
  const offering = await subject.offer(unlimitedUnits, shape);
  const poll = polled ? await offering.polls?.() : undefined;
  const status = readsStatus ? await offering.polls?.() : undefined;
  const { origin, request } = offering;
  const play = await connectedLoad({ ...options, origin, request, perSecond: perSecond ?? null });
  await options.duet?.meet();
  const used = startMeter(subject.roots);
  const [{ answers, latencyMs, answerMs, startedAtMs, seconds }, polls] = await Promise.all([
    play(),
    poll && pollsOf({ ...options, origin, request: poll }),
  ]);
  const responded = acceptedIn(answers);
  const persisted = await settled(offering, responded, options);
  const wholeSeconds = offering.persisted === null ? seconds : (persisted.atMs - startedAtMs) / 1_000;
  if (status) await sendAtOnce(persisted.rows, { origin, request: status, signal: options.signal });
  await options.duet?.settle();
  const { cpuUs, memoryBytes } = used();
  const delays = await offering.reservedToRowMs?.();
  return {
    operations: persisted.rows,
    seconds: wholeSeconds,
    cpuUs,
    latencyMs,
    memoryBytes,
    answers: Object.fromEntries(answers),
    audit: await offering.audit?.(),
    extra: {
      'answer p50 ms': answerMs.p50,
      'answer p99 ms': mostGotResponses(answers) ? answerMs.p99 : Infinity,
      ...polls,
      ...(delays ? { 'reserved → row p50 ms': delays.p50, 'reserved → row p99 ms': delays.p99 } : {}),
    },
  };
}

/** All requests are due within a millisecond and share a few connections, so that neither idling nor connecting is measured. */
const sendAtOnce = (count: number, plan: Pick<LoadPlan, 'origin' | 'request' | 'signal'>): Promise<unknown> =>
  load({ ...plan, connections: 50, seconds: 0.001, perSecond: count * 1_000 });

/** Measures the latency of status requests, including the time to connect. */
export async function pollsOf(plan: Omit<LoadPlan, 'connections' | 'perSecond'>): Promise<Record<string, number>> {
  const count = Math.round(plan.seconds * pollsPerSecond);
  const { answers, latencyMs } = await load({
    ...plan,
    connections: count,
    newcomers: true,
    perSecond: pollsPerSecond,
  });
  const all = answers.get(200) === count;
  return { 'status p50 ms': all ? latencyMs.p50 : Infinity, 'status p99 ms': all ? latencyMs.p99 : Infinity };
}

export function mostGotResponses(responses: ReadonlyMap<number, number>): boolean {
  return (responses.get(0) ?? 0) <= timedOutMax * [...responses.values()].reduce((sum, count) => sum + count, 0);
}

/** Warms the processes up, because they are slower at first. Returns when no work is pending. */
export async function warmUp(subject: Subject, options: RoundOptions): Promise<void> {
  for (const units of [unlimitedUnits, 0]) {
    const offering = await subject.offer(units);
    const { answers } = await load({ ...options, origin: offering.origin, request: offering.request, perSecond: null });
    await settled(offering, acceptedIn(answers), options);
  }
}

/**
 * Waits until at least `accepted` orders are stored, and their number stops growing. Buyers who lost their connection may have orders
 * too.
 */
export async function settled(
  { persisted }: Pick<Offering, 'persisted'>,
  accepted: number,
  { signal }: RoundOptions,
): Promise<{ rows: number; atMs: number }> {
  if (!persisted) return { rows: accepted, atMs: 0 };
  const untilMs = performance.now() + persistWithinMs;
  let last = { rows: -1, atMs: 0 };
  while (!signal.aborted && performance.now() < untilMs) {
    const rows = await persisted();
    if (rows === last.rows && rows >= accepted) return last;
    if (rows !== last.rows) last = { rows, atMs: performance.now() };
    await pause(pollMs);
  }
  return last;
}

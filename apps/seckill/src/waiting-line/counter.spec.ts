import { describe, expect, it } from '@jest/globals';
import type { WaitingLine } from '@floodgate/contracts';
import { nextRecalls } from './calls.js';
import { moveCounter, newCounter, restoredCounter, speedOf, type Counter, type WaitingLineFacts } from './counter.js';
import { firstPace, nextPace, queuedOf, rehearsedPace, type Load, type Pace } from './pace.js';

const opensAtMs = 1_000_000;
const facts = (changes: Partial<WaitingLineFacts> = {}): WaitingLineFacts => ({
  nowMs: opensAtMs,
  opensAtMs,
  last: 100_000,
  selling: true,
  calling: true,
  available: 50_000,
  unclaimed: changes.available ?? 50_000,
  pace: 600,
  queued: 0,
  crowded: false,
  came: 0,
  units: 0,
  ...changes,
});

/** Simulates a line in steps of a quarter of a second. `share` is the part of the called buyers who come and buy a unit. */
function play(counter: Counter, seconds: number, share: number, changes: Partial<WaitingLineFacts> = {}): Counter {
  let now = counter;
  let came = counter.seconds.at(-1)?.[1] ?? 0;
  const startMs = counter.movedAtMs;
  for (let ms = 250; ms <= seconds * 1_000; ms += 250) {
    const before = now.counter;
    now = moveCounter(now, facts({ came, units: came, ...changes, nowMs: startMs + ms }));
    came += Math.max(0, now.counter - before) * share;
  }
  return now;
}
const begun = (): Counter => moveCounter(newCounter(opensAtMs - 250, 600), facts());

describe('the counter of a line', () => {
  it('calls the first buyers before the opening, and then increases at the pace', () => {
    const early = (last: number, from = newCounter(0, 600)) =>
      moveCounter(from, facts({ nowMs: opensAtMs - 250, last }));
    expect([0, 50, 100_000].map((last) => early(last).counter)).toEqual([0, 50, 240]);
    const before = early(100_000, early(100_000));
    expect(before.counter).toBe(240);
    expect(moveCounter(before, facts({ nowMs: opensAtMs - 1, selling: false })).counter).toBe(0);
    expect(moveCounter(before, facts()).counter).toBeCloseTo(600 * 0.65, 6);
  });

  it.each([
    ['few units', { available: 100, last: 6_000 }, 60],
    ['more units', { available: 400, units: 400, last: 6_000 }, 100],
    ['a long line', { available: 500, last: 30_000 }, 250],
    ['a unit for everybody', { available: 500, last: 500 }, 600],
    ['a rehearsal', { available: 500, last: 6_000, isRehearsal: true }, 600],
  ])('is only as fast as it must be for %s, and tells the pages so', (_case, changes, speed) => {
    const early = moveCounter(newCounter(0, 600), facts({ ...changes, nowMs: opensAtMs - 250 }));
    expect(speedOf(early, 600)).toBe(speed);
    expect(moveCounter(early, facts(changes)).counter - early.counter).toBeCloseTo(speed / 4, 6);
  });

  it('calls more buyers if a smaller share of them comes, so that the pace stays the same', () => {
    for (const share of [0.3, 0.6, 1]) {
      const later = play(begun(), 90, share);
      expect(later.share).toBeCloseTo(share, 1);
      expect((later.perSecond * share) / 600).toBeCloseTo(1, 1);
    }
  });

  it('calls hardly anybody while no called buyer comes', () => {
    const running = play(begun(), 60, 0.6);
    const silent = play(running, 30, 0);
    // It calls at full speed for three seconds, then at a fifth of the pace.
    expect(silent.counter - running.counter).toBeLessThan(4 * running.perSecond + 27 * 0.2 * 600);
    expect(silent.counter).toBeGreaterThan(running.counter + 27 * 0.2 * 600);
  });

  it('has the same value whether it is moved in one step or in several', () => {
    const half = moveCounter(begun(), facts({ nowMs: opensAtMs + 200 }));
    const often = moveCounter(half, facts({ nowMs: opensAtMs + 400 }));
    const once = moveCounter(begun(), facts({ nowMs: opensAtMs + 400 }));
    expect(often.counter).toBeCloseTo(once.counter, 3);
    expect(often.onTheWay).toBeCloseTo(once.onTheWay, 3);
  });

  it('calls two numbers for each unit, and three times as many after each round that leaves units unsold', () => {
    const few = { available: 46 };
    const first = moveCounter(newCounter(0, 600), facts({ ...few, nowMs: opensAtMs - 250 }));
    expect([0, 3, 7, 11].map((seconds) => play(first, seconds, 0.5, few).counter)).toEqual([100, 100, 400, 1_300]);
  });

  it('calls nobody while called buyers ask for all units, and does not count that as standing still', () => {
    const running = play(begun(), 5, 0.6);
    expect(play(running, 40, 0, { available: 9, unclaimed: 0 })).toMatchObject({
      counter: running.counter,
      stillSinceMs: null,
    });
  });

  it('gives the first buyers three seconds from the opening, and later ones a second more for the call to reach them', () => {
    const first = moveCounter(newCounter(0, 600), facts({ nowMs: opensAtMs - 250 }));
    expect(play(first, 0.25, 1).calls).toEqual([
      [240, opensAtMs + 3_150],
      [390, opensAtMs + 4_150],
    ]);
    expect([3.25, 3.5].map((seconds) => play(first, seconds, 1).settledTo)).toEqual([0, 240]);
    expect(play(first, 3.5, 1, { queued: 0.5 }).settledTo).toBe(0);
  });

  it.each<[string, (running: Counter) => Counter]>([
    ['a pause', (running) => play(running, 600, 0, { selling: false })],
    ['an outage', (running) => moveCounter(running, facts({ nowMs: running.movedAtMs + 5_000, last: 1 }))],
  ])('stays where it is during %s, and gives all called numbers time to come again', (_, interrupt) => {
    const running = play(begun(), 60, 0.6);
    const later = interrupt(running);
    expect([later.counter, later.recallUntilMs - later.movedAtMs]).toEqual([running.counter, 20_000]);
  });

  it('lets called buyers reserve while an operator has stopped it', () => {
    const running = play(begun(), 5, 0.6);
    const stopped = play(running, 10, 0, { calling: false });
    expect(stopped).toMatchObject({
      counter: running.counter,
      settledTo: Math.floor(running.counter),
      recallUntilMs: 0,
    });
  });

  it('never goes back, and calls a few more numbers for a returned unit, who have 20 s to come', () => {
    const running = play(begun(), 30, 0.6);
    const gone = play(running, 3_600, 0, { available: 0 });
    const from = Math.floor(running.counter);
    expect([gone.soldOut, gone.counter]).toEqual([true, running.counter]);
    expect([19, 39].map((seconds) => play(gone, seconds, 0, { available: 1 }).counter - from)).toEqual([10, 40]);
  });

  it('still gives each call 20 s after a sell-out if Redis has lost the line', () => {
    const known = { counter: 50, perSecond: 10, opensAtMs, stopped: 'sold-out' } as WaitingLine;
    const later = play(restoredCounter(known, opensAtMs + 60_000), 30, 0, { available: 1, last: 50 });
    const called = play(later, 0.25, 0, { available: 1 });
    expect(called.calls.map(([, dueMs]) => dueMs - called.movedAtMs)).toEqual([20_000]);
  });

  it('notes an item that has run out, and starts its time when it has units again', () => {
    const known = new Map([
      ['gone', 0],
      ['back', 0],
      ['gone again', 7],
      ['back before', 7],
    ]);
    const available = new Map([
      ['gone', 0],
      ['back', 1],
      ['gone again', 0],
      ['back before', 1],
      ['new', 0],
      ['left', 5],
    ]);
    expect(nextRecalls(known, available, 100)).toEqual([
      ['back', 20_100],
      ['gone again', 0],
      ['new', 0],
    ]);
  });

  it('records since when it has called no buyers, although some wait', () => {
    const running = play(begun(), 5, 0.6);
    expect(running.stillSinceMs).toBeNull();
    const still = play(running, 40, 0.6, { queued: 2 });
    expect(still.movedAtMs - still.stillSinceMs!).toBe(39_750);
    expect(play(still, 1, 0.6).stillSinceMs).toBeNull();
  });

  it('does not take buyers for absent who wait unread at a busy gateway', () => {
    expect(play(begun(), 5, 0.2, { crowded: true }).share).toBe(1);
    expect(play(begun(), 5, 0.2).share).toBeLessThan(0.6);
  });

  it('never calls a number that no buyer has', () => {
    expect(play(begun(), 30, 0.6, { last: 4_000 }).counter).toBe(4_000);
  });
});

describe('the pace', () => {
  const load = (changes: Partial<Load>): Load => ({
    judged: 0,
    waitedMs: 0,
    waiting: 0,
    soon: 0,
    behindMs: 0,
    calls: true,
    ...changes,
  });

  const play = (from: Pace, seconds: number, see: (pace: Pace, second: number) => Partial<Load>): Pace => {
    let pace = from;
    for (let second = 1; second <= seconds; second++)
      pace = nextPace(pace, load(see(pace, second)), 0, pace.steppedAtMs + 1_000);
    return pace;
  };

  it('decreases while called buyers wait too long, and stays the same when they wait for 0.2 s', () => {
    const waits = ({ pace }: Pace) => ({ judged: Math.min(pace, 1_500), waitedMs: pace > 1_500 ? 900 : 200 });
    const pace = play({ ...firstPace(0), measured: 3_000 }, 20, waits);
    expect(pace.pace / 1_500).toBeGreaterThan(0.7);
    expect(pace.pace).toBeLessThanOrEqual(1_500);
    expect(play(pace, 20, () => ({ judged: pace.pace, waitedMs: 200 })).pace).toBeCloseTo(pace.pace, -1);
  });

  it('does not decrease because of buyers who were asked to come again', () => {
    const pace = play(firstPace(0), 20, (now) => ({
      judged: now.pace,
      waiting: 900,
      soon: 900,
    }));
    expect(pace.pace).toBeGreaterThan(firstPace(0).pace);
  });

  it('rises only while it is used', () => {
    const quiet = nextPace(firstPace(0), load({ judged: 10 }), 0, 1_000);
    expect(quiet.pace).toBe(firstPace(0).pace);
    const { pace } = play(firstPace(0), 60, (now) => ({ judged: Math.min(now.pace, 2_000) }));
    expect(pace).toBeGreaterThan(2_000);
    expect(pace).toBeLessThan(4_000);
  });

  it('stays above a minimum if buyers wait for reasons that do not depend on the pace', () => {
    const { pace } = play(firstPace(0), 120, (now) => ({ judged: now.pace, waitedMs: 500 }));
    expect(pace).toBeGreaterThan(0.25 * firstPace(0).pace);
  });

  it('stays the same while no reservation is decided', () => {
    const pace = play(firstPace(0), 20, () => ({ behindMs: 5_000 }));
    expect(pace).toMatchObject({ pace: 1_000, limitedBy: 'postgres' });
  });

  it('is back within 10 s after Postgres was slow for 20 s', () => {
    const begins = rehearsedPace(1_500, 0);
    const { pace } = play(begins, 30, (now, second) =>
      second <= 20 ? { judged: 200, behindMs: 5_000, waiting: 1_000 } : { judged: Math.min(now.pace, 1_500) },
    );
    expect(pace).toBeGreaterThan(0.8 * 1_500);
  });

  it('does not hide waiting work if the platform decides fewer reservations at the moment', () => {
    const seconds = (decided: number) => queuedOf(load({ waiting: 900, judged: decided }), firstPace(0));
    expect([4_000, 1_000, 600, 100].map(seconds)).toEqual([0.9, 0.9, 1.5, 1.8]);
  });

  it('can be set by an operator', () => {
    const byHand = nextPace(firstPace(0), load({}), 42, 1_000);
    expect(byHand).toMatchObject({ pace: 42, limitedBy: 'operator' });
    expect(nextPace(byHand, load({}), 0, 2_000).pace).toBe(firstPace(0).pace);
  });
});

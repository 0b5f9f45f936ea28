import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { Backlog } from '../../../apps/gateway/src/limits/backlog.js';
import { moveCounter, newCounter } from '../../../apps/seckill/src/waiting-line/counter.js';
import {
  firstPace,
  nextPace,
  queuedOf,
  rehearsedPace,
  type Pace,
} from '../../../apps/seckill/src/waiting-line/pace.js';

const stepMs = 250;
const tickMs = 10;
const waitedMaxMs = 800;
/** Buyers look at the counter once a second, and reserve within the next one. */
const lookEveryMs = 1_000;
/** The time that every batch needs besides its orders. Small batches are therefore inefficient. */
const batchMs = 20;
const batchSecondsMax = 0.2;
/** The cost of a refusal, as a share of the cost of an order. */
const refusalCost = 0.1;
const spread = (nth: number): number => (nth * 0.618_033_988_75) % 1;

interface Crowd {
  /** Orders per second that the platform can process in batches of 0.1 s. */
  capacityAt: (second: number) => number;
  /** The share of called buyers who come. */
  comes: number;
  begins?: Pace;
  seconds: number;
}

interface Second {
  served: number;
  /** Called buyers who still wait at the end of this second, in seconds of work. */
  waiting: number;
}

/** A platform that serves waiting buyers in batches. Buyers who waited too long are refused, which needs time too. */
class FakePlatform {
  readonly backlog = new Backlog();
  served = 0;
  came = 0;
  private nowMs = 0;
  private waiting: number[] = [];
  private batch: { sinceMs: number[]; untilMs: number } | null = null;
  private readonly arrivals = new Map<number, number>();

  constructor() {
    this.backlog.now = () => this.nowMs;
    this.backlog.waitingHere = () => this.waiting.length;
  }

  get waitingCount(): number {
    return this.waiting.length + (this.batch?.sinceMs.length ?? 0);
  }

  comeAt(ms: number): void {
    const tick = Math.max(Math.ceil(ms / tickMs), this.nowMs / tickMs + 1);
    this.arrivals.set(tick, (this.arrivals.get(tick) ?? 0) + 1);
  }

  /** Simulates one tick. */
  run(nowMs: number, capacity: number): void {
    this.nowMs = nowMs;
    const coming = this.arrivals.get(nowMs / tickMs) ?? 0;
    this.arrivals.delete(nowMs / tickMs);
    for (let buyer = 0; buyer < coming; buyer++) this.waiting.push(nowMs);
    if (this.batch && this.batch.untilMs > nowMs) return;
    for (const sinceMs of this.batch?.sinceMs ?? []) this.backlog.decided(nowMs - sinceMs);
    this.served += this.batch?.sinceMs.length ?? 0;
    const inTime = this.waiting.filter((sinceMs) => nowMs - sinceMs <= waitedMaxMs);
    const refused = this.waiting.length - inTime.length;
    this.waiting = inTime.splice(batchSecondsMax * capacity);
    for (let buyer = 0; buyer < refused; buyer++) this.comeAt(nowMs + this.backlog.refused());
    const orderMs = (1_000 / capacity) * (1 - batchMs / 100);
    const tookMs = batchMs + orderMs * (inTime.length + refusalCost * refused);
    this.batch = inTime.length + refused > 0 ? { sinceMs: inTime, untilMs: nowMs + tookMs } : null;
  }
}

/** Plays the opening of a sale for which more buyers wait than can be served. The pace is set as by `WaitingLineService`. */
function play({ capacityAt, comes, begins = firstPace(0), seconds }: Crowd): Second[] {
  const platform = new FakePlatform();
  const played: Second[] = [];
  let pace = begins;
  let counter = newCounter(0, begins.pace);
  let called = 0;
  let came = 0;
  for (let ms = tickMs; ms <= seconds * 1_000; ms += tickMs) {
    platform.run(ms, capacityAt(ms / 1_000));
    if (ms % stepMs === 0) {
      const load = { ...platform.backlog.read(), behindMs: 0, calls: true };
      pace = nextPace(pace, load, 0, ms);
      const queued = queuedOf(load, pace);
      const sale = { opensAtMs: stepMs, last: 1e9, selling: true, calling: true, available: 1e9, unclaimed: 1e9 };
      counter = moveCounter(counter, {
        ...sale,
        nowMs: ms,
        pace: pace.pace,
        queued,
        crowded: pace.crowding > 1,
        came,
        units: platform.served,
      });
      came = platform.served + platform.waitingCount;
    }
    if (ms % lookEveryMs === 0) {
      for (; called < Math.floor(counter.counter); called++)
        if (spread(called * 7) < comes) platform.comeAt(ms + spread(called) * 1_000);
      const before = played.reduce((sum, { served }) => sum + served, 0);
      played.push({
        served: platform.served - before,
        waiting: platform.waitingCount / capacityAt(ms / 1_000),
      });
    }
  }
  return played;
}

const perSecond = (played: Second[]): number => played.reduce((sum, { served }) => sum + served, 0) / played.length;
/** The longest period, in seconds, in which the waiting buyers needed more than half a second of work. */
const crowded = (played: Second[]): number =>
  Math.max(
    ...played.map((_, from) => [...played.slice(from), { waiting: 0 }].findIndex(({ waiting }) => waiting <= 0.5)),
  );

beforeEach(() => {
  let nth = 0;
  jest.spyOn(Math, 'random').mockImplementation(() => spread(++nth));
});
afterEach(() => void jest.restoreAllMocks());

describe('while more buyers wait than can be served', () => {
  const platforms = [500, 1_000, 4_000].flatMap((capacity) => [1, 0.5].map((comes) => ({ capacity, comes })));

  it.each(platforms)(
    'at least 90% of $capacity possible orders per second are used, if a share of $comes of the called buyers come',
    ({ capacity, comes }) => {
      const played = play({ capacityAt: () => capacity, comes, seconds: 50 });
      expect(perSecond(played.slice(20)) / capacity).toBeGreaterThan(0.9);
      expect(crowded(played)).toBeLessThanOrEqual(3);
    },
  );

  it.each(platforms)(
    'after a rehearsal at $capacity orders per second, the platform is used from the start, if a share of $comes come',
    ({ capacity, comes }) => {
      const begins = rehearsedPace(0.8 * capacity, 0);
      const played = play({ capacityAt: () => capacity, comes, seconds: 20, begins });
      expect(perSecond(played) / capacity).toBeGreaterThan(0.7);
      expect(crowded(played)).toBe(0);
    },
  );

  it('lines begin with 60 % of what sales without a line have shown, unless their buyers waited long', () => {
    const after = (waitedMs: number): Pace => {
      let pace = firstPace(0);
      for (let ms = stepMs; ms <= 20_000; ms += stepMs)
        pace = nextPace(pace, { judged: 4_000, waitedMs, waiting: 0, soon: 0, behindMs: 0, calls: false }, 0, ms);
      return pace;
    };
    expect(after(50).pace / 4_000).toBeCloseTo(0.6, 1);
    expect(after(500).pace).toBe(firstPace(0).pace);
    const played = play({ capacityAt: () => 4_000, comes: 1, seconds: 20, begins: after(50) });
    expect(perSecond(played) / 4_000).toBeGreaterThan(0.7);
    expect(crowded(played)).toBe(0);
  });

  it('a small sale whose buyers once waited does not slow down the next line', () => {
    let pace = firstPace(0);
    const play = (load: { judged: number; waitedMs: number; calls: boolean }, untilMs: number): void => {
      for (let ms = pace.steppedAtMs + stepMs; ms <= untilMs; ms += stepMs)
        pace = nextPace(pace, { ...load, waiting: 0, soon: 0, behindMs: 0 }, 0, ms);
    };
    play({ judged: 50, waitedMs: 500, calls: true }, 10_000);
    play({ judged: 0, waitedMs: 0, calls: false }, 20_000);
    expect(pace.pace).toBe(firstPace(0).pace);
  });

  it('a platform that carries less for a while is not overrun, and then used again', () => {
    const capacityAt = (second: number): number => (second > 20 && second < 40 ? 1_000 : 2_000);
    const played = play({ capacityAt, comes: 1, seconds: 60, begins: rehearsedPace(1_600, 0) });
    expect(perSecond(played.slice(20, 40)) / 1_000).toBeGreaterThan(0.9);
    expect(crowded(played)).toBeLessThanOrEqual(5);
    expect(perSecond(played.slice(50)) / 2_000).toBeGreaterThan(0.8);
  });

  it('a platform that hardly works for 2 s now and then is used again at once', () => {
    const capacityAt = (second: number): number => (second > 20 && second % 15 < 2 ? 600 : 2_000);
    const played = play({ capacityAt, comes: 1, seconds: 80, begins: rehearsedPace(1_600, 0) }).slice(20);
    const possible = played.reduce((sum, _, nth) => sum + capacityAt(20.5 + nth), 0) / played.length;
    expect(perSecond(played) / possible).toBeGreaterThan(0.92);
  });
});

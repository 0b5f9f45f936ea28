/** The platform's clock, which decides when a sale opens. The device's own may be wrong by minutes. */
export interface ServerClock {
  /** Epoch milliseconds by the platform's clock; until its first response by the device's clock. */
  now(): number;
  /** Whether the platform's time is known. */
  readonly isKnown: boolean;
  /** Whether the device has slept, or its time was changed, and the platform has not answered since. `now` is then an estimate. */
  readonly isEstimate: boolean;
  /**
   * Asks the platform for its time. The clock does this by itself before first use and after the device slept.
   * @param after requests whose responses may carry the time. The clock then asks only if they bring none
   */
  sync(after?: Promise<unknown>): Promise<void>;
  /** Calls back when the platform's clock reaches this time, even if the device sleeps until then. It never acts on an estimate. @returns stop */
  at(timeMs: number, callback: () => void): () => void;
  /** Calls back now, and at each full second until `timeMs`, with the milliseconds left; last with 0. @returns stop */
  countdown(timeMs: number, callback: (leftMs: number) => void): () => void;
}

export interface SettableClock extends ServerClock {
  /** Takes the time that a response has carried, unless the clock knows it already. */
  offer(timeMs: number, tripMs: number): void;
}

/** A response travels at most this long. The rest of a slow round trip passes before the server reads its clock. */
const wayBackMsMax = 125;
/** After a longer round trip, the time is too inexact, so a second request follows. */
const slowMs = 1_000;
/** If the device's two clocks drift apart by more than this, it slept or its time was changed. */
const jumpMs = 1_000;
/** The pause between requests while the platform does not answer. */
const retryMs = 5_000;
/** The same after a sleep, when the network is usually back within a moment. */
const retryAfterSleepMs = 900;

/** @param request returns the platform's time, or null without a response */
export function createClock(request: () => Promise<number | null>): SettableClock {
  /** The difference between the platform's clock and the device's monotonic clock, which users cannot change. */
  let offsetMs: number | null = null;
  let skewMs = 0;
  let requestedAtMs = -Infinity;
  let requesting: Promise<void> | null = null;
  let onKnown = (): void => {};

  const skew = (): number => Date.now() - performance.now();
  const isEstimate = (): boolean => offsetMs !== null && Math.abs(skew() - skewMs) > jumpMs;
  /** A phone's monotonic clock stands still while it sleeps, but its wall clock goes on. */
  const sleptMs = (): number => (isEstimate() ? Math.max(0, skew() - skewMs) : 0);

  function set(timeMs: number, tripMs: number): void {
    offsetMs = timeMs + Math.min(tripMs / 2, wayBackMsMax) - performance.now();
    skewMs = skew();
    onKnown();
  }

  /** Uses the platform's time unless the round trip was slower than this. @returns the round trip */
  async function sample(slowestMs: number): Promise<number | null> {
    const sentAtMs = performance.now();
    const sentSkewMs = skew();
    const timeMs = await request();
    const tripMs = performance.now() - sentAtMs;
    // A response from before a sleep is as old as that sleep was long.
    if (timeMs === null || tripMs > slowestMs || Math.abs(skew() - sentSkewMs) > jumpMs) return null;
    set(timeMs, tripMs);
    return tripMs;
  }

  function sync(after?: Promise<unknown>): Promise<void> {
    requesting ??= (async () => {
      if (after && offsetMs === null) await Promise.race([after, new Promise<void>((resolve) => (onKnown = resolve))]);
      if (after && offsetMs !== null && !isEstimate()) return;
      requestedAtMs = performance.now();
      const tripMs = await sample(Infinity);
      if (tripMs !== null && tripMs > slowMs) await sample(tripMs);
    })().finally(() => (requesting = null));
    return requesting;
  }

  function now(): number {
    const sinceMs = performance.now() - requestedAtMs;
    if (offsetMs === null ? sinceMs > retryMs : isEstimate() && sinceMs > retryAfterSleepMs) void sync();
    return offsetMs === null ? Date.now() : performance.now() + offsetMs + sleptMs();
  }

  // Countdowns wait for the platform's time: by the device's clock, they could start with a wrong number.
  const known = (): Promise<void> | null => (offsetMs === null ? sync() : null);

  return {
    now,
    get isKnown() {
      return offsetMs !== null;
    },
    get isEstimate() {
      return isEstimate();
    },
    sync,
    offer: (timeMs, tripMs) => void (offsetMs === null && set(timeMs, tripMs)),
    ...timersOf({ now, known, sleptMs, isEstimate }),
  };
}

interface TimeSource {
  now: () => number;
  /** Resolves once the platform's time is known. Null if it is already. */
  known: () => Promise<void> | null;
  sleptMs: () => number;
  isEstimate: () => boolean;
}

function timersOf({ now, known, sleptMs, isEstimate }: TimeSource): Pick<ServerClock, 'at' | 'countdown'> {
  return {
    at: (timeMs, callback) =>
      repeat(known(), () => {
        // The device's clock may have been set forward, and a callback cannot be taken back.
        const leftMs = timeMs - now() + sleptMs();
        // Looks at the clock each second: a timer stands still while the device sleeps.
        if (leftMs > 0) return Math.min(leftMs, 1_000);
        callback();
        return null;
      }),
    countdown: (timeMs, callback) =>
      repeat(known(), () => {
        const leftMs = Math.max(0, timeMs - now());
        callback(leftMs);
        return leftMs === 0 && !isEstimate() ? null : leftMs % 1_000 || 1_000;
      }),
  };
}

/**
 * Repeats `step` after the pause that it returns, until it returns null.
 * @param ready delays the first step
 * @returns stop
 */
function repeat(ready: Promise<void> | null, step: () => number | null): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let stopped = false;
  const run = (): void => {
    if (stopped) return;
    const pauseMs = step();
    if (pauseMs !== null) timer = setTimeout(run, pauseMs);
  };
  if (ready) void ready.then(run);
  else run();
  return () => {
    stopped = true;
    clearTimeout(timer);
  };
}

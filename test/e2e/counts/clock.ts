// Runs inside a service, as a part of probe.ts.
import { AsyncResource } from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';
import timersPromises from 'node:timers/promises';
import { getCallSites } from 'node:util';

interface Timer {
  readonly run: () => void;
  readonly delayMs: number;
  /** Whether work waits for it to form a batch. */
  readonly gathers: boolean;
  dueMs: number;
}
type Start = (run: (...args: unknown[]) => void, delayMs?: number, ...args: unknown[]) => NodeJS.Timeout;

/** Shorter timers gather batches. Longer ones are time limits or pauses of repeated work, except that of `QueueConsumer.pump`. */
const shortMs = 400;
/** Jobs with such an interval wait for the stop of the clock, because only a slow start would give them a run before it. */
const rareMs = 10_000;
const neverMs = 2 ** 30;
const real = { setTimeout, setInterval, clearTimeout, now: performance.now.bind(performance) };

/** Takes away the time limits of packages, such as that of a Redis command: they would end calls on a slow machine. */
export function startWithoutLimit(...[run, delayMs = 0, ...args]: Parameters<Start>): NodeJS.Timeout {
  return real.setTimeout(run, delayMs < shortMs ? delayMs : neverMs, ...args);
}

/** The timers and the monotonic time of a service's own code. They are real until `stop`; after it, only the test moves them. */
export class Clock {
  private readonly timers = new Map<unknown, Timer>();
  private stoppedAtMs: number | null = null;
  private stoppedDateMs = 0;
  private passedMs = 0;

  install(): void {
    const clear = (handle: NodeJS.Timeout): void => {
      this.timers.delete(handle);
      real.clearTimeout(handle);
    };
    const once: Start = (...args) => (isCalledByPackage() ? startWithoutLimit(...args) : this.add(false, ...args));
    // The intervals of packages stay real, because the broker expects heartbeats.
    const repeated: Start = (...args) => (isCalledByPackage() ? real.setInterval(...args) : this.add(true, ...args));
    Object.assign(globalThis, { setTimeout: once, setInterval: repeated, clearTimeout: clear, clearInterval: clear });
    performance.now = () => (this.stoppedAtMs === null ? real.now() : this.stoppedAtMs + this.passedMs);
    timersPromises.setTimeout = <T>(
      delayMs?: number,
      value?: T,
      { signal }: { signal?: AbortSignal | undefined } = {},
    ) =>
      new Promise<T>((resolve, reject) => {
        signal?.throwIfAborted();
        this.add(false, () => resolve(value as T), delayMs);
        signal?.addEventListener('abort', () => reject(signal.reason as Error), { once: true });
      });
    syncBuiltinESMExports();
  }

  get isStopped(): boolean {
    return this.stoppedAtMs !== null;
  }

  /** The time of day that this clock would show, in epoch milliseconds. */
  get dateMs(): number {
    return this.stoppedDateMs + this.passedMs;
  }

  /** When the next timer is due, in milliseconds since the stop. */
  get nextMs(): number | null {
    return this.timers.size === 0 ? null : Math.min(...[...this.timers.values()].map(({ dueMs }) => dueMs));
  }

  /** All timers begin anew, so that their order does not depend on how long the start took. */
  stop(): void {
    this.stoppedAtMs = Math.ceil(real.now());
    this.stoppedDateMs = Date.now();
    for (const handle of this.timers.keys()) real.clearTimeout(handle as NodeJS.Timeout);
  }

  advance(toMs: number): (() => void)[] {
    this.passedMs = toMs;
    return this.take(({ dueMs }) => dueMs <= toMs);
  }

  flush(): (() => void)[] {
    return this.take(({ gathers }) => gathers);
  }

  /** @returns a function for each wanted timer, which runs it unless it was cleared meanwhile */
  private take(isWanted: (timer: Timer) => boolean): (() => void)[] {
    return [...this.timers]
      .filter(([, timer]) => isWanted(timer))
      .map(([handle, timer]) => () => {
        if (!this.timers.has(handle)) return;
        timer.dueMs += timer.delayMs;
        timer.run();
      });
  }

  private add(repeats: boolean, ...[callback, wantedMs = 0, ...args]: Parameters<Start>): NodeJS.Timeout {
    const delayMs = Math.max(1, Math.ceil(wantedMs));
    const run = AsyncResource.bind(() => {
      if (!repeats) this.timers.delete(handle);
      callback(...args);
    });
    const handle = repeats ? real.setInterval(run, delayMs) : real.setTimeout(run, delayMs);
    if (this.isStopped || (repeats && delayMs >= rareMs)) real.clearTimeout(handle);
    const gathers = !repeats && (delayMs < shortMs || getCallSites(3)[2]?.functionName === 'pump');
    this.timers.set(handle, { run, delayMs, gathers, dueMs: this.passedMs + delayMs });
    return handle;
  }
}

/** The third frame is the caller of `setTimeout` or `setInterval`. */
function isCalledByPackage(): boolean {
  return /^node:|\/dist\/packages\//.test(getCallSites(3)[2]?.scriptName ?? 'node:');
}

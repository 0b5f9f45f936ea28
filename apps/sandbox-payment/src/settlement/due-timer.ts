/** The timer waits at most this long at a time, because setTimeout fires at once for delays above 2^31 ms. */
const sleepMaxMs = 60_000;

/** Runs `task` at the earliest of the requested times. The task must request its next run itself. */
export class DueTimer {
  private timer: NodeJS.Timeout | undefined;
  private dueAtMs = Number.POSITIVE_INFINITY;
  private stopped = false;

  constructor(private readonly task: () => void) {}

  /** Runs the task at `atMs` (epoch milliseconds) or earlier. Null requests nothing. */
  wakeAt(atMs: number | null): void {
    if (this.stopped || atMs === null || atMs >= this.dueAtMs) return;
    this.dueAtMs = atMs;
    clearTimeout(this.timer);
    const delayMs = Math.min(Math.max(0, atMs - Date.now()), sleepMaxMs);
    this.timer = setTimeout(() => this.fire(), delayMs);
  }

  stop(): void {
    this.stopped = true;
    clearTimeout(this.timer);
  }

  private fire(): void {
    const dueAtMs = this.dueAtMs;
    this.dueAtMs = Number.POSITIVE_INFINITY;
    if (dueAtMs > Date.now()) this.wakeAt(dueAtMs);
    else this.task();
  }
}

import { backOffDelay } from '../back-off.js';
import { classifyFailure, errorText } from '../errors.js';
import { lastChangeMs } from '../postgres/table-changes.js';
import { createLogger, type Logger } from '../telemetry/logger.js';
import { aside } from '../telemetry/work.js';
import type { JobMethod, JobOptions } from './job.decorator.js';

/** The longest wait after failures, so that a job resumes soon after an outage. */
const restMaxMs = 5_000;
/** Longer than the first retries of a job's work, and than most transactions: a change counts from its statement, not from the commit. */
const idleAfterMs = 10_000;
const idleEveryMs = 5_000;

/** One job: at most one run at a time, growing waits while runs fail, and a stop that waits for the run under way. */
export class RepeatedJob {
  private readonly log: Logger;
  private readonly stopping = new AbortController();
  private inFlight: Promise<void> | null = null;
  private isWanted = false;
  private alarm: NodeJS.Timeout | undefined;
  private failures = 0;
  private restsUntilMs = 0;
  private beats = 0;
  /** When the job was created, or when a run last failed or expected work. */
  private busyAtMs = performance.now();

  constructor(
    readonly options: JobOptions,
    private readonly work: (stopping: AbortSignal) => ReturnType<JobMethod>,
  ) {
    this.log = createLogger(options.name);
  }

  get isRunning(): boolean {
    return this.inFlight !== null;
  }

  /** Whether it is still waiting after a failure. */
  get isResting(): boolean {
    return performance.now() < this.restsUntilMs;
  }

  /** Called every `everyMs`. Starts a run, unless the job is idle, or still waits after a failure. */
  beat(everyMs: number): void {
    const isSkipped = ++this.beats % Math.ceil(idleEveryMs / everyMs) !== 0 && this.isIdle;
    if (!isSkipped && !this.isResting) void this.run();
  }

  /** Starts a run unless one is under way, and waits for its end. Never rejects. */
  async run(): Promise<void> {
    // A run belongs to no request, even if a request has started it: its log lines must not have the request's id.
    if (!this.stopping.signal.aborted) this.inFlight ??= aside(() => this.runWhileWanted());
    await this.inFlight;
  }

  /** Starts a run now, or after the run under way, which may have missed the caller's change. */
  wake(): void {
    if (this.inFlight) this.isWanted = true;
    else void this.run();
  }

  wakeIn(delayMs: number): void {
    clearTimeout(this.alarm);
    this.alarm = setTimeout(() => this.wake(), Math.ceil(delayMs)).unref();
  }

  /** Aborts the signal of the run under way, and starts no other run. */
  startStopping(): void {
    this.stopping.abort();
  }

  /** Resolves when the run under way has ended. */
  async stop(): Promise<void> {
    this.startStopping();
    await this.inFlight;
    if (this.options.stopsLast) await this.runOnce();
  }

  private get isIdle(): boolean {
    const { watches } = this.options;
    return watches !== undefined && performance.now() - Math.max(this.busyAtMs, lastChangeMs(watches)) >= idleAfterMs;
  }

  private async runWhileWanted(): Promise<void> {
    do {
      this.isWanted = false;
      await this.runOnce();
    } while (this.isWanted && !this.stopping.signal.aborted);
    this.inFlight = null;
  }

  private async runOnce(): Promise<void> {
    try {
      if (await this.work(this.stopping.signal)) this.busyAtMs = performance.now();
      this.failures = 0;
      this.restsUntilMs = 0;
    } catch (error) {
      this.busyAtMs = performance.now();
      // No extra wait after the first failure; then it doubles.
      const { everyMs = 0 } = this.options;
      const restMs = backOffDelay(++this.failures, everyMs, everyMs + restMaxMs) - everyMs;
      this.restsUntilMs = performance.now() + restMs;
      if (classifyFailure(error) === 'infrastructure') this.log.warn(errorText(error));
      else this.log.error({ err: error }, errorText(error));
    }
  }
}

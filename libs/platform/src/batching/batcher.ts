import { together } from '../telemetry/trace.js';
import { currentWork, type Work } from '../telemetry/work.js';
import { isolateFailures } from './isolate-failures.js';
import { SteadyTraffic } from './steady-traffic.js';

export interface BatcherOptions {
  /** Most questions in one batch. */
  readonly sizeMax: number;
  /** Batches at the same time. Below this number a question is sent at once and alone; above it, questions wait and form a batch. */
  readonly batchesInFlightMax: number;
  /**
   * Shortest time between the beginnings of two batches, unless `sizeEarly` questions wait. Absent or 0: none.
   * @param tookMs the duration of the last batch that has ended
   */
  readonly paceMs?: (tookMs: number) => number;
  /** A longer pace, for the time after a batch of several questions. A caller that asks one question after another never meets it. */
  readonly rushPaceMs?: () => number;
  /** The longest pace while traffic is {@link SteadyTraffic steady}. */
  readonly steadyPaceMs?: number;
  /** Absent: `sizeMax`. */
  readonly sizeEarly?: number;
  /** Collects the questions of one event-loop turn, instead of sending the first one alone. */
  readonly gathers?: boolean;
  /** A question that was not sent within this time is rejected. Absent: no limit. */
  readonly waitMaxMs?: number;
  /** The name of a batch in traces. Absent: `batch`. */
  readonly name?: string;
}

/** Only one object, because a stack trace for each question would cost too much in an overload. */
const waitedTooLong = new Error('the question waited too long');

interface Waiting<A, R> {
  request: A;
  work: Work | undefined;
  sinceMs: number;
  resolve: (response: R) => void;
  reject: (error: unknown) => void;
}

/**
 * Combines the questions of many callers into batches. An idle service answers each question at once, and a busy service answers many
 * questions for the cost of one. When a batch fails, smaller parts of it are tried until the bad question is alone. So `run`
 * must change nothing when it throws.
 */
export class Batcher<A, R> {
  private waiting: Waiting<A, R>[] = [];
  private inFlight = 0;
  private tookMs = 0;
  private readonly traffic = new SteadyTraffic();
  /** Runs until the next batch may begin. */
  private pace: NodeJS.Timeout | null = null;
  /** Set while questions are gathered until the end of this event-loop turn. */
  private gathering: NodeJS.Immediate | null = null;
  /** Rejects the questions that wait too long. */
  private limit: NodeJS.Timeout | null = null;

  /** @param run returns the responses in the order of the questions */
  constructor(
    private readonly run: (requests: A[]) => Promise<readonly R[]>,
    private readonly options: BatcherOptions,
  ) {}

  /** Questions that are not sent yet. */
  get waitingCount(): number {
    return this.waiting.length;
  }

  /**
   * Resolves with this question's response. Rejects with the error that the question caused alone.
   * @param waitedMs time that counts as waited already
   */
  request(request: A, waitedMs = 0): Promise<R> {
    if (this.options.steadyPaceMs) this.traffic.note(this.waiting.length + this.inFlight > 0);
    return new Promise<R>((resolve, reject) => {
      this.waiting.push({ request, work: currentWork(), sinceMs: performance.now() - waitedMs, resolve, reject });
      const { waitMaxMs } = this.options;
      if (waitMaxMs !== undefined) this.limit ??= setTimeout(() => this.rejectLate(waitMaxMs), waitMaxMs - waitedMs);
      this.next();
    });
  }

  private next(): void {
    const { sizeMax, sizeEarly = sizeMax, batchesInFlightMax, gathers } = this.options;
    if (this.waiting.length === 0 || this.inFlight >= batchesInFlightMax) return;
    const isEarly = this.waiting.length >= sizeEarly;
    if (this.pace && !isEarly) return;
    if (gathers && !isEarly) this.gathering ??= setImmediate(() => this.begin());
    else this.begin();
  }

  private begin(): void {
    if (this.gathering) clearImmediate(this.gathering);
    this.gathering = null;
    if (this.waiting.length === 0 || this.inFlight >= this.options.batchesInFlightMax) return;
    const batch = this.waiting.splice(0, this.options.sizeMax);
    this.keepPace(batch.length > 1);
    this.inFlight++;
    const begunAtMs = performance.now();
    void this.respond(batch).finally(() => {
      this.tookMs = performance.now() - begunAtMs;
      this.inFlight--;
      this.next();
    });
  }

  private keepPace(isRush: boolean): void {
    const rushPaceMs = isRush ? this.options.rushPaceMs?.() : 0;
    const steadyPaceMs = this.traffic.paceMs(this.options.steadyPaceMs ?? 0);
    const paceMs = Math.max(this.options.paceMs?.(this.tookMs) ?? 0, rushPaceMs ?? 0, steadyPaceMs);
    if (this.pace) clearTimeout(this.pace);
    this.pace = null;
    if (paceMs <= 0) return;
    this.pace = setTimeout(() => {
      this.pace = null;
      this.next();
    }, paceMs);
  }

  private rejectLate(waitMaxMs: number): void {
    this.limit = null;
    const oldestMs = performance.now() - waitMaxMs;
    const inTime = this.waiting.findIndex(({ sinceMs }) => sinceMs > oldestMs);
    for (const { reject } of this.waiting.splice(0, inTime === -1 ? this.waiting.length : inTime))
      reject(waitedTooLong);
    const [next] = this.waiting;
    if (next) this.limit = setTimeout(() => this.rejectLate(waitMaxMs), next.sinceMs - oldestMs);
  }

  /** Never rejects: each caller gets the response or the error of its own question. */
  private async respond(batch: Waiting<A, R>[]): Promise<void> {
    try {
      await isolateFailures(
        batch,
        (part) => this.runPart(part),
        ({ reject }, error) => reject(error),
      );
    } catch (error) {
      for (const { reject } of batch) reject(error); // an outage: rejects the questions that have no response yet
    }
  }

  private async runPart(part: readonly Waiting<A, R>[]): Promise<void> {
    const responses = await together(
      part.map(({ work }) => work),
      this.options.name ?? 'batch',
      () => ({ kind: 'internal', attributes: { 'floodgate.batch.size': part.length } }),
      () => this.run(part.map(({ request }) => request)),
    );
    if (responses.length !== part.length) throw new Error(`${responses.length} answers to ${part.length} questions`);
    part.forEach(({ resolve }, index) => resolve(responses[index] as R));
  }
}

import { errorText } from '../../errors.js';
import { causeOf } from './error-cause.js';

/** Fewer attempts may fail by chance, for example because two transactions waited for each other. */
const attemptsMin = 3;
/** Longer than the minute before the fourth attempt, so that an error counts until its cause is repaired. */
const keptMs = 120_000;
/** The most errors of a queue that are counted separately, to limit the number of time series. */
const errorsMax = 5;
const others = 'other errors';

/** Counts the failures of messages that had failed before, by their error, until two minutes pass without one. */
export class RepeatedFailures {
  private readonly errors = new Map<string, { count: number; lastMs: number }>();

  note(attempt: number, error: unknown): void {
    if (attempt < attemptsMin) return;
    this.forget();
    const text = causeOf(errorText(error));
    const name = this.errors.has(text) || this.errors.size < errorsMax ? text : others;
    this.errors.set(name, { count: (this.errors.get(name)?.count ?? 0) + 1, lastMs: performance.now() });
  }

  /** Each error with its count. */
  counts(): [error: string, count: number][] {
    this.forget();
    return [...this.errors].map(([error, { count }]) => [error, count]);
  }

  /** Null if no error counts any more. */
  get secondsSinceLast(): number | null {
    this.forget();
    if (this.errors.size === 0) return null;
    return (performance.now() - Math.max(...this.errors.values().map(({ lastMs }) => lastMs))) / 1_000;
  }

  private forget(): void {
    for (const [error, { lastMs }] of this.errors) if (performance.now() - lastMs > keptMs) this.errors.delete(error);
  }
}

import { drillsAtOnce, secondsOf } from '../drills/drill-list.js';
import type { CheckRecord, Outcome } from './check-record.js';
import type { Step } from './steps.js';

export interface StepOptions {
  readonly record: CheckRecord;
  /** Runs one step, and writes its output into the file. If it throws, no further step starts. */
  readonly run: (step: Step, logFile: string) => Promise<Outcome>;
  readonly note: (line: string) => void;
  readonly stop: AbortSignal;
}

const progressEveryMs = 60_000;

/** Runs the steps, and records the outcome of each. A failed step does not stop the others. An interrupted one is not recorded. */
export async function runSteps(steps: readonly Step[], { record, run, note, stop }: StepOptions): Promise<void> {
  const open = new Set(steps);
  const startedAtMs = new Map<Step, number>();
  const errors: unknown[] = [];
  const secondsLeftOf = (step: Step): number =>
    Math.max(0, step.seconds - (Date.now() - (startedAtMs.get(step) ?? Date.now())) / 1_000);
  const progress = (): string => {
    const left = secondsOf([...open].map((step) => ({ ...step, seconds: secondsLeftOf(step) })));
    return `[${steps.length - open.size}/${steps.length}, about ${Math.ceil(left / 60)} min left]`;
  };

  async function runOne(step: Step): Promise<void> {
    startedAtMs.set(step, Date.now());
    note(`${progress()} ${step.name} starts`);
    const logFile = record.logOf(step.name, record.runsOf(step.name).length + 1);
    const outcome = await run(step, logFile).finally(() => startedAtMs.delete(step));
    if (stop.aborted) return;
    record.add(step.name, outcome);
    open.delete(step);
    note(
      `${progress()} ${step.name} ${outcome.passed ? 'passed' : 'FAILED'} in ${outcome.seconds} s: ${outcome.summary}`,
    );
  }
  async function work(waiting: Step[]): Promise<void> {
    while (waiting.length > 0 && !stop.aborted && errors.length === 0)
      await runOne(waiting.shift()!).catch((error: unknown) => errors.push(error));
  }

  const timer = setInterval(
    () => note(`${progress()} running: ${[...startedAtMs.keys()].map(({ name }) => name).join(', ')}`),
    progressEveryMs,
  );
  await work(steps.filter(({ isAlone }) => isAlone));
  const others = steps.filter(({ isAlone }) => !isAlone);
  await Promise.all(Array.from({ length: drillsAtOnce }, () => work(others)));
  clearInterval(timer);
  if (errors.length > 0) throw errors[0];
}

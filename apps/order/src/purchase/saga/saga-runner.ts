import { crashPoint } from '@floodgate/platform';
import { isWaiting, type Failure, type Step } from './saga.js';

interface Result<Subject, Reason> {
  reached: Subject[];
  undone: Failure<Subject, Reason>[];
}

/**
 * Runs subjects, such as purchases, through the steps of a saga. saga.ts has the rules. `Work` is the data that all
 * steps of one transaction use, above all the transaction itself.
 */
export class SagaRunner<Subject, Work, Reason> {
  readonly pointOfNoReturn: number;

  /**
   * Throws if a step after the point of no return has an undo or waits for an event, or if two steps have the same
   * name.
   */
  constructor(readonly steps: readonly Step<Subject, Work, Reason>[]) {
    const pivot = steps.findIndex((step) => step.undo === undefined);
    this.pointOfNoReturn = pivot < 0 ? steps.length : pivot;
    for (const step of steps.slice(this.pointOfNoReturn)) {
      if (step.undo || isWaiting(step))
        throw new Error(`${step.name}: after the point of no return there is only forward`);
    }
    if (new Set(steps.map((step) => step.name)).size < steps.length) throw new Error('two steps have the same name');
  }

  /** Runs new subjects up to the first step that waits. Subjects that fail a step are undone before this returns. */
  async start(work: Work, subjects: readonly Subject[]): Promise<Result<Subject, Reason>> {
    return this.forward(work, subjects, 0);
  }

  /** Runs the steps after the step that waits for `event`. */
  async happened(event: string, work: Work, subjects: readonly Subject[]): Promise<Result<Subject, Reason>> {
    return this.forward(work, subjects, this.indexOf((step) => isWaiting(step) && step.until === event, event) + 1);
  }

  /** Undoes all steps up to and including `name`, newest first. The subjects must have reached that step. */
  async undoFrom(name: string, work: Work, subjects: readonly Subject[], reason: Reason): Promise<void> {
    const reached = this.indexOf((step) => step.name === name, name);
    if (reached >= this.pointOfNoReturn) throw new Error(`${name}: beyond the point of no return`);
    await this.back(work, subjects, reached, reason);
  }

  private async forward(work: Work, subjects: readonly Subject[], from: number) {
    let reached = [...subjects];
    const undone: Failure<Subject, Reason>[] = [];
    for (let at = from; at < this.steps.length && reached.length > 0; at++) {
      const step = this.steps[at]!;
      if (isWaiting(step)) break;
      const failures = (await step.run(work, reached)) ?? [];
      crashPoint('saga.after-step');
      if (failures.length === 0) continue;
      if (at >= this.pointOfNoReturn) throw new Error(`${step.name}: failed after the point of no return`);
      for (const [reason, group] of Map.groupBy(failures, (failure) => failure.reason)) {
        const failed = group.map((failure) => failure.subject);
        await this.back(work, failed, at, reason);
      }
      undone.push(...failures);
      const gone = new Set(failures.map((failure) => failure.subject));
      reached = reached.filter((subject) => !gone.has(subject));
    }
    return { reached, undone };
  }

  private async back(work: Work, subjects: readonly Subject[], from: number, reason: Reason): Promise<void> {
    if (subjects.length === 0) return;
    for (let at = from; at >= 0; at--) {
      await this.steps[at]!.undo!(work, subjects, reason);
      crashPoint('saga.after-undo');
    }
  }

  private indexOf(matches: (step: Step<Subject, Work, Reason>) => boolean, what: string): number {
    const index = this.steps.findIndex(matches);
    if (index < 0) throw new Error(`this saga has no step for ${what}`);
    return index;
  }
}

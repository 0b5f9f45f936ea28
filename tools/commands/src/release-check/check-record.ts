import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

import { writeFileAtomically } from '@floodgate/local-platform/process/atomic-file.js';

/** How one run of a step has ended. */
export interface Outcome {
  readonly passed: boolean;
  readonly seconds: number;
  /** The command's last line, such as `12 passed, 0 failed`. */
  readonly summary: string;
}

/** The outcomes of the release check on one commit. They are stored after each step, beside the steps' logs. */
export class CheckRecord {
  private readonly file: string;
  private readonly outcomes: Record<string, readonly Outcome[]>;

  constructor(readonly folder: string) {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    this.file = path.join(folder, 'outcomes.json');
    this.outcomes = existsSync(this.file) ? (JSON.parse(readFileSync(this.file, 'utf8')) as typeof this.outcomes) : {};
  }

  /** All runs of a step, the oldest first. */
  runsOf(step: string): readonly Outcome[] {
    return this.outcomes[step] ?? [];
  }

  /** Undefined if the step has never ended. */
  lastOf(step: string): Outcome | undefined {
    return this.runsOf(step).at(-1);
  }

  add(step: string, outcome: Outcome): void {
    this.outcomes[step] = [...this.runsOf(step), outcome];
    writeFileAtomically(this.file, `${JSON.stringify(this.outcomes, null, 2)}\n`);
  }

  /** @param run counted from 1 */
  logOf(step: string, run: number): string {
    return path.join(this.folder, `${step}.${run}.log`);
  }
}

import { writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import path from 'node:path';

import { readCpu } from '@floodgate/bench/process-cpu.js';
import type { CommandContext } from './command.js';
import { timeLines, type FileTime } from './file-times.js';
import { runJest, testLogDir, type JestOptions, type TestKind } from './jest-run.js';
import { addTallies, emptyTally, tallyLine, type Tally } from './tally.js';
import { runTool } from './tool-run.js';

export interface JestStage extends Pick<JestOptions, 'root' | 'files' | 'urls' | 'workersMax' | 'env' | 'isQuiet'> {
  readonly kinds: readonly TestKind[];
  /** Parts of paths; absent: every file of these kinds. */
  readonly patterns?: readonly string[];
}

/** Runs the stages of one test command, counts the results, and stores the time of each file. */
export class TestRun {
  private tally = emptyTally;
  private readonly machineAtStart = machineCpuSeconds();
  private readonly times: FileTime[] = [];
  private readonly failures: string[] = [];

  constructor(private readonly context: CommandContext) {}

  get isStopped(): boolean {
    return this.context.stop.aborted;
  }

  /** Runs one of the project's tools as one check. */
  async tool(title: string, program: string, args: readonly string[]): Promise<void> {
    const { stop, note } = this.context;
    if (stop.aborted) return;
    const tally = await runTool(title, program, args, stop, note);
    this.add(tally);
    if (tally.failed > 0) this.failures.push(title);
  }

  /** Runs test files. */
  async jest({ kinds, patterns = [], ...stage }: JestStage): Promise<void> {
    const { stop, note } = this.context;
    if (stop.aborted) return;
    const { tally, times, failures } = await runJest({ projects: kinds, patterns, ...stage, stop, note });
    this.add(tally);
    this.times.push(...times);
    this.failures.push(...failures);
  }

  /** Counts a stage that could not start as one failure. */
  failed(reason: string): void {
    this.context.note(reason);
    this.failures.push(reason.split('\n', 1)[0]!);
    this.add({ passed: 0, failed: 1 });
  }

  /** Prints the costs, each failure and, as the last line, `N passed, N failed`. @returns the exit code */
  finish(): number {
    const { note, stop } = this.context;
    if (this.times.length > 1) {
      const file = path.join(testLogDir(), 'times.txt');
      writeFileSync(file, `${timeLines(this.times).join('\n')}\n`);
      note(`the time of each file: ${path.relative(process.cwd(), file)}`);
    }
    const own = process.platform === 'linux' ? `${ownCpuSeconds()} s with servers and tools, ` : '';
    note(`CPU time: ${own}${Math.round(machineCpuSeconds() - this.machineAtStart)} s on the whole machine`);
    if (stop.aborted) this.failed('interrupted');
    for (const line of this.failures) note(`failed: ${line}`);
    note(tallyLine(this.tally));
    return this.tally.failed === 0 && this.tally.passed > 0 ? 0 : 1;
  }

  private add(more: Tally): void {
    this.tally = addTallies(this.tally, more);
  }
}

/** Of this process, and of all that it has started. */
const ownCpuSeconds = (): number => Math.round(readCpu({ own: process.pid })['own']! / 1e6);

/** Also has the processes that outlive their parents, as Chromium's do, and all other programs. */
const machineCpuSeconds = (): number =>
  cpus().reduce((sum, { times: { user, nice, sys, irq } }) => sum + user + nice + sys + irq, 0) / 1_000;
